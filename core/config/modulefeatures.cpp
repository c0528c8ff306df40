// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/config/modulefeatures.h"

#include "core/config/sourcetree.h"
#include "core/model/settings.h"
#include "core/model/singlefile.h"
#include "core/yaml/reader.h"

#include <QDir>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::config {

ModuleFeatures moduleFeatures(const Files &files, const SourceTree &tree)
{
    QString base =
        tree.files.contains(model::singleFile) ? u"tfmodules"_s : model::ConfigMap().moduleSourceBase;
    for (const auto &[file, bytes] : tree.files.asKeyValueRange()) {
        if (!isYaml(file) || !bytes.contains("module_source_base"))
            continue;
        if (const yaml::Node value =
                yaml::read({file, bytes}).root.find(u"config").find(u"module_source_base");
            value.isScalar())
            base = value.text();
    }
    static const QRegularExpression notLocal(uR"([:{\[]|^\w+\.\w.*/)"_s);
    const auto variablesOf = [&](QStringView module) {
        return files.read(
            QDir::cleanPath(u"%1/%2/variables.tf"_s.arg(QDir(tree.root).filePath(base), module)));
    };
    const Result<QByteArray> variables = variablesOf(u"aws_instance");
    if (!variables)
        return {.compresses = !base.contains(notLocal)};
    static const QRegularExpression accounts(uR"(\bvariable\s+"?accounts\b)"_s);
    const Result<QByteArray> efs = variablesOf(u"aws_storage_efs");
    return {variables->contains("user_data_base64"), QString::fromUtf8(*variables).contains(accounts), true,
            !efs || efs->contains("admit_own_group")};
}

} // namespace csis::config
