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
    const Result<QByteArray> variables =
        files.read(QDir::cleanPath(QDir(tree.root).filePath(base) + u"/aws_instance/variables.tf"_s));
    if (!variables)
        return {.compresses = !base.contains(notLocal)};
    static const QRegularExpression accounts(uR"(\bvariable\s+"?accounts\b)"_s);
    return {variables->contains("user_data_base64"), QString::fromUtf8(*variables).contains(accounts), true};
}

} // namespace csis::config
