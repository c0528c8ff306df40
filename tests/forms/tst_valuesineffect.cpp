// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// The form tells the truth: writing out the value that it shows for a field changes nothing that is
// generated.
#include "core/aws/removalrecords.h"
#include "core/base/memoryworld.h"
#include "core/config/resourceedits.h"
#include "core/model/registry.h"
#include "core/model/singlefile.h"
#include "core/rules/verdict.h"
#include "core/schema/shorthand.h"
#include "tests/forms/intentedits.h"
#include "tests/rules/treefixture.h"
#include "tests/support/program.h"
#include "tests/support/testmain.h"
#include "widgets/forms/controls.h"
#include "widgets/forms/formcontent.h"
#include "widgets/forms/formsections.h"
#include "widgets/forms/intent.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;

namespace {

struct ShownValue
{
    forms::Intent intent;
    QString where;
};

// Follows mappings and lists of mappings, as the form does.
void collectShown(const forms::FormContent &content, const QString &where, QList<ShownValue> &values)
{
    const forms::FormSections sections = forms::sectionsOf(content);
    forms::FormSections::Fields fields = sections.onRequest;
    for (const forms::FormSections::Fields &section : sections.shown)
        fields += section;
    for (const schema::Field *field : std::as_const(fields)) {
        const yaml::Node written = content.item.find(field->name);
        const QString text = content.effective     ? content.effective(content.path, *field).text
                             : written.isMissing() ? field->defaultText
                                                   : QString();
        const QString name = where + u'.' + field->name;
        const bool isSwitch = field->form.control == schema::Control::Backup;
        if (!text.isEmpty() && text != written.text() && !field->isList() &&
            !(isSwitch && written.isMapping()))
            values.append({{.path = content.path,
                            .key = field->name,
                            .value = text,
                            .plain = config::isWrittenPlain(*field, text)},
                           name});
        if (!field->object || (isSwitch && text != "true"_L1) ||
            (field->form.control == schema::Control::Schedule && written.isMissing()))
            continue;
        forms::FormContent inner = content;
        inner.kind = field->object();
        inner.path.append({field->name, -1});
        const yaml::Node full = schema::longForm(*field, written);
        if (field->type == schema::FieldType::Object) {
            inner.item = full;
            collectShown(inner, name, values);
        }
        for (qsizetype i = 0; i < full.items().size(); ++i) {
            forms::FormContent entry = inner;
            entry.item = full.items().at(i);
            entry.path.append({{}, i});
            collectShown(entry, u"%1[%2]"_s.arg(name).arg(i), values);
        }
    }
}

/// Every generated line, each with its file, and what happens to each item when it is removed.
QStringList outcomeOf(const rules::Verdict &verdict)
{
    QStringList lines;
    for (qsizetype i = 0; i < verdict.emission.files.size(); ++i) {
        const auto &file = verdict.emission.files[i];
        for (const QByteArray &line : file.bytes.split('\n'))
            lines.append(file.path + u": "_s + QString::fromUtf8(line.simplified()));
    }
    const config::Configuration &project = *verdict.loaded.configuration;
    const auto addPolicies = [&](const auto &items) {
        for (const auto &item : items)
            lines.append(u"policy of %1: %2 %3 %4"_s
                             .arg(item.name, item.onRemove == "retain"_L1 ? u"retain"_s : u"delete"_s)
                             .arg(int(item.protect))
                             .arg(int(aws::takesFinalSnapshot(project, item))));
    };
    addPolicies(project.storages);
    addPolicies(project.instances);
    for (const Diagnostic &problem : verdict.diagnostics) {
        if (problem.severity == Severity::Error)
            lines.append(problem.message);
    }
    return lines;
}

// A module call gains such an argument when it is written, but the module gets the value that it had.
bool isModuleDefault(const QString &line)
{
    static const QRegularExpression call(uR"(-storage-\w+\.tf: (\w+) = (\S+)\z)"_s);
    static const QString variables =
        QString::fromUtf8(test::fileBytes(test::sourceDir() + u"/tfmodules/aws_storage_ebs/variables.tf"_s))
            .simplified();
    const QRegularExpressionMatch argument = call.match(line);
    return argument.hasMatch() && variables.section(u"variable \"%1\""_s.arg(argument.captured(1)), 1)
                                      .section(u"variable \""_s, 0, 0)
                                      .contains(u" default = %1 "_s.arg(argument.captured(2)));
}

QStringList differences(const QStringList &before, const QStringList &after)
{
    QHash<QString, int> counts;
    for (const QString &line : before)
        --counts[line];
    for (const QString &line : after)
        ++counts[line];
    QStringList lines;
    for (const auto &[line, count] : counts.asKeyValueRange()) {
        if (count < 0 || (count > 0 && !isModuleDefault(line)))
            lines.append((count > 0 ? u'+' : u'-') + line);
    }
    lines.sort();
    return lines;
}

} // namespace

class TestValuesInEffect : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void writingOutTheShownValueChangesNothing_data()
    {
        QTest::addColumn<QString>("example");
        QTest::addColumn<QByteArray>("singleFile");
        const QDir examples(test::sourceDir() + u"/examples"_s);
        for (const QString &name : examples.entryList(QDir::Dirs | QDir::NoDotAndDotDot))
            QTest::newRow(qPrintable(name)) << name << QByteArray();
        QTest::newRow("every kind of storage")
            << u"minimal"_s
            << "defaults: 2\nid: lab\nregion: us-east-2\nusers: [{name: owner}]\nstorages:\n"
               "  - {name: data, size: 1 TB, backup: true}\n  - {name: shared, type: efs}\n"
               "  - {name: files, type: s3, backup: {}}\ninstances:\n"
               "  - {name: web, image: ubuntu-24.04, storages: [shared], schedule: {stop: 7pm, time_zone: "
               "UTC}}\n"
               "  - {name: gpu, image: gpu, machine_type: g5.xlarge, idle_stop: 1h, storages: [data]}\n"_ba;
    }

    void writingOutTheShownValueChangesNothing()
    {
        QFETCH(QString, example);
        QFETCH(QByteArray, singleFile);
        test::TreeFixture fixture;
        fixture.lay(test::sourceDir() + u"/examples/"_s + example);
        if (!singleFile.isEmpty())
            fixture.tree.files[model::singleFile] = singleFile;
        const MemoryEnvironment environment;
        rules::Judge judge;
        const auto validate = [&](const config::SourceTree &tree) {
            using enum lifecycle::Lifecycle;
            return std::make_shared<const rules::Verdict>(judge.judge(
                tree, {.overlays = {}, .undeclare = {}, .environment = &environment, .started = {}},
                {.lifecycles = {Identity, Storage, InstanceImage},
                 .runId = u"2026_01_05t10_00_00_000009"_s}));
        };
        const rules::VerdictPtr original = validate(fixture.tree);
        QVERIFY2(original->emitted, qPrintable(original->stopped));
        const QStringList expected = outcomeOf(*original);

        QList<forms::FormContent> shownForms;
        if (original->loaded.configuration->isSingleFile)
            shownForms.append(forms::projectContent(original));
        for (const QString &kind : model::itemKeys() + model::builderClassKeys()) {
            for (const QString &name : original->loaded.configuration->names(kind)) {
                const model::Item *item = original->loaded.configuration->item({kind, name});
                if (item && item->file != model::impliedFile)
                    shownForms.append(forms::itemContent(original, *item));
            }
        }
        QStringList faults;
        int checked = 0;
        for (const forms::FormContent &form : std::as_const(shownForms)) {
            QList<ShownValue> values;
            collectShown(form, form.kind->singular + u' ' + form.title, values);
            const yaml::Source source{form.file, fixture.tree.files.value(form.file)};
            for (auto &[intent, where] : values) {
                const auto edits = test::editsFor(source, intent);
                if (!edits && source.bytes.contains('&')) // an anchor's users would change too
                    continue;
                config::SourceTree tree = fixture.tree;
                tree.files[form.file] = yaml::apply(source, edits.value_or(QList<TextEdit>()));
                const QStringList changed = edits ? differences(expected, outcomeOf(*validate(tree)))
                                                  : QStringList{edits.error().message};
                if (!changed.isEmpty())
                    faults.append(u"%1 = %2: %3"_s.arg(where, intent.value,
                                                       changed.mid(0, 2).join(u" | "_s).left(300)));
                ++checked;
            }
        }
        for (const QString &fault : std::as_const(faults))
            qWarning().noquote() << fault;
        QCOMPARE(faults.size(), 0);
        QVERIFY(checked > 2 * shownForms.size());
    }
};

CSIS_WIDGET_TEST_MAIN(TestValuesInEffect)
#include "tst_valuesineffect.moc"
