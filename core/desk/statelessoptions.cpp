// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/desk/statelessoptions.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::desk {
namespace {

QString decisionArgument(const Decision &decision)
{
    const QString operand =
        decision.value.isEmpty() ? decision.address : decision.address + u'=' + decision.value;
    switch (decision.kind) {
    case Decision::Kind::Adopt:
        return "--adopt="_L1 + operand;
    case Decision::Kind::AllowDestroy:
        return "--allow-destroy="_L1 + operand;
    case Decision::Kind::AllowChange:
        return "--allow-change="_L1 + operand;
    case Decision::Kind::Ignore:
        return "--foreign="_L1 + (decision.value.isEmpty() ? decision.address : decision.value);
    }
    return {};
}

QString typeInAddress(QString address)
{
    static const QRegularExpression key(uR"(\[("(\\.|[^"\\])*"|\d+)\])"_s);
    return address.remove(key).section(u'.', -2, -2);
}

} // namespace

bool Decision::conflictsWith(const Decision &other) const
{
    if (*this == other)
        return false;
    if (kind != Kind::Adopt || other.kind != Kind::Adopt)
        return address == other.address && (kind == Kind::Ignore || other.kind == Kind::Ignore);
    // Resources of different types can have the same ID, such as a role and its instance profile.
    return address == other.address ||
           (value == other.value && typeInAddress(address) == typeInAddress(other.address));
}

Result<void> StatelessOptions::validate() const
{
    if (!folder.startsWith(u'/'))
        return failure(u"stateless.usage"_s, tr("Choose a folder, or enter its full path."));
    for (qsizetype i = 0; i < variables.size(); ++i) {
        if (variables.at(i).indexOf(u'=') < 1)
            return failure(u"stateless.usage"_s, tr("Variable %1 must have the form NAME=VALUE.").arg(i + 1));
    }
    return {};
}

QStringList StatelessOptions::arguments(StatelessAction action) const
{
    using enum StatelessAction;
    QStringList list;
    // Joined with "=", a value that starts with a hyphen is not taken for an option.
    const auto add = [&list](QLatin1StringView option, const QString &value) {
        if (!value.isEmpty())
            list.append(option + u'=' + value);
    };
    add("--root-dir"_L1, sandboxProject);
    static const QMap<StatelessAction, QString> names{{Check, u"check"_s},
                                                      {Plan, u"plan"_s},
                                                      {Apply, u"apply"_s},
                                                      {Destroy, u"destroy"_s},
                                                      {ImportState, u"import-state"_s},
                                                      {ExportState, u"export-state"_s},
                                                      {Move, u"mv"_s}};
    list << u"stateless"_s << names.value(action);
    if (action == ImportState || action == ExportState || action == Move)
        list << subjects;
    list << folder << (action == Check || action == ExportState ? u"--json"_s : u"--events=-"_s);
    add("--estate"_L1, estate);
    add("--records"_L1, records);
    for (const QString &file : variableFiles)
        add("--var-file"_L1, file);
    for (const QString &variable : variables)
        add("--var"_L1, variable);
    if (action == Check)
        return list;
    add("--target"_L1, sandboxProject.isEmpty() ? u"cloud"_s : u"sandbox"_s);
    list << remedyOptions;
    if (action == ExportState)
        return list;
    add("--undeclared"_L1, undeclared);
    if (initRecords && action != Destroy)
        list.append(u"--init-records"_s);
    if (reportForeign && action != Destroy)
        list.append(u"--report-foreign"_s);
    for (const Decision &decision : decisions) {
        if (action != Destroy || decision.kind != Decision::Kind::Adopt)
            list.append(decisionArgument(decision));
    }
    return list;
}

QVariantMap StatelessOptions::toSettings() const
{
    return {{u"estate"_s, estate},
            {u"profile"_s, profile},
            {u"records"_s, records},
            {u"undeclared"_s, undeclared},
            {u"variableFiles"_s, variableFiles}};
}

StatelessOptions StatelessOptions::fromSettings(const QVariantMap &settings)
{
    StatelessOptions options;
    options.estate = settings[u"estate"_s].toString();
    options.profile = settings[u"profile"_s].toString();
    options.records = settings[u"records"_s].toString();
    options.undeclared = settings[u"undeclared"_s].toString();
    options.variableFiles = settings[u"variableFiles"_s].toStringList();
    return options;
}

} // namespace csis::desk
