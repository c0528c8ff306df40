// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/config/emptyproject.h"

#include "core/config/projectids.h"
#include "core/config/say.h"
#include "core/model/singlefile.h"
#include "core/yaml/edits.h"
#include "core/yaml/textmap.h"

using namespace Qt::StringLiterals;

namespace csis::config {

void offerStart(QList<Diagnostic> &problems, const SourceTree &tree, const yaml::Document &document)
{
    const bool isEmpty =
        document.root.isMissing() || (document.root.isNull() && document.root.range().isEmpty());
    if (!isEmpty || hasErrors(document.diagnostics) ||
        std::ranges::any_of(tree.files.keys(),
                            [](const QString &file) { return file.startsWith("meta-state/"_L1); }))
        return;
    const QByteArray bytes = tree.files.value(model::singleFile);
    const QString id = shortProjectId(tree.root.section(u'/', -1));
    QString text =
        u"defaults: %1\nid: %2\nregion: us-east-1\n\ninstances:\n  - name: web\n    machine_type: t3.micro\n    updates: security\n"_s
            .arg(QString::number(model::newestDefaults), yaml::writeScalar(id.isEmpty() ? u"project"_s : id));
    const yaml::TextMap map(bytes);
    const bool isBlank = bytes.trimmed().isEmpty();
    if (!isBlank && !bytes.endsWith('\n'))
        text.prepend(u'\n');
    if (bytes.contains("\r\n"))
        text.replace(u"\n"_s, u"\r\n"_s);
    const Fix start{Say::tr("Start a project with one instance"),
                    {{model::singleFile, {{map.range(isBlank ? 0 : bytes.size(), bytes.size()), text}}}}};
    problems.removeIf([](const Diagnostic &one) { return one.id == "schema.missing-key"_L1; });
    problems.append({u"schema.missing-key"_s,
                     Severity::Error,
                     Say::tr("csis.yaml is empty. A project needs `defaults`, `id` and `region`."),
                     {model::singleFile, {}},
                     {},
                     {start}});
}

} // namespace csis::config
