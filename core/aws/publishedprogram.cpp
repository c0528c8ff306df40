// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/publishedprogram.h"

#include "core/aws/reconciler.h"
#include "core/aws/recordedsettings.h"
#include "core/base/names.h"
#include "core/gate/datalesstypes.h"
#include "core/hcl/body.h"
#include "core/secrets/references.h"

#include <map>

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

// The values have the format of a published declaration.
terraform::EmittedFile parametersFile(InstanceRoot &whole, const QMap<QString, QString> &profiles)
{
    const InstanceRootView &root = whole.view;
    constexpr qsizetype partSize = 4000; // with the count and the digest, below the 4096 of a parameter
    const ReconcilerProgram &program = ReconcilerProgram::complete();
    const qsizetype count = (program.packed.size() + partSize - 1) / partSize;
    QList<hcl::MapEntry> names;
    for (const auto &[name, profile] : profiles.asKeyValueRange()) {
        for (qsizetype part = 0; part < count; ++part) {
            const QString path = name + u'/' + QString::number(part);
            const QString parameter = u"/csis/%1/accounts/%2"_s.arg(profile, path);
            names.append({path.section(u'/', 2), parameter});
            if (!hasEncryptedPart(parameter))
                whole.result.root.programParameters.insert(
                    uR"(%1["%2"])"_s.arg(gate::publishedProgram, path.section(u'/', 2)), parameter);
        }
    }
    hcl::Body file;
    file.comment(u"New instances fetch %1 from these parameters, and check its digest."_s.arg(program.file));
    hcl::Body &locals = file.block("locals");
    locals.attribute("reconciler", hcl::Expression(program.encoded()));
    locals.attribute("reconciler_part",
                     hcl::Expression("ceil(length(local.reconciler) / " + QByteArray::number(count) + ')'));
    hcl::Body &resource = file.block("resource", QString(gate::publishedProgram).split(u'.'));
    resource.attribute("provider", hcl::Expression("aws." + root.alias.toUtf8()));
    resource.attribute("for_each", hcl::Value::map(std::move(names), hcl::Layout::Lines));
    resource.attribute("name", hcl::Expression("each.value"));
    resource.attribute("type", u"String"_s);
    resource.attribute(
        "value", hcl::Expression('"' + QByteArray::number(count) +
                                 " ${sha256(local.reconciler)} ${substr(local.reconciler, basename(each.key) "
                                 "* local.reconciler_part, local.reconciler_part)}\""));
    // This takes over what a killed apply left, but such a request cannot carry the tags that an account may
    // require. With tags, a run imports what was left.
    if (root.runtime.defaultTags.isEmpty())
        resource.attribute("overwrite", true);
    if (!root.configTag.isEmpty())
        resource.attribute("tags", tagsValue({{u"csis_config"_s, root.configTag}}));
    resource.block("lifecycle").attribute("ignore_changes", hcl::Expression("[overwrite]"));
    return {root.place.path(u"-reconciler.tf"_s), hcl::write(file).text};
}

} // namespace

QString publishedProgramName(const InstanceRootView &root, const InstanceView &instance)
{
    const bool hasOwnRole = instance.identity && !instance.identity->iamRole.isEmpty();
    return u"reconciler/%1-%2%3"_s.arg(root.projectLabel, root.alias,
                                       hasOwnRole ? QString(u'/' + superSafeName(instance.group))
                                                  : QString());
}

terraform::SourceList publishedProgramSources(const InstanceRootView &root, const InstanceView &instance)
{
    return {{terraform::settingsRef(), u"id"_s},
            {root.builder, u"name"_s},
            {{u"groups"_s, instance.group}, u"iam_role"_s}};
}

void addProgramFiles(InstanceRoot &root)
{
    std::map<const ReconcilerProgram *, const InstanceView *>
        programs; // each with the first instance that needs it
    QMap<QString, QString> profiles;
    terraform::SourceList why = configTagSources() << root.view.runtime.key(u"default_tags"_s);
    for (const MadeInstancePtr &made : std::as_const(root.instances)) {
        const InstanceView &instance = made->view;
        programs.emplace(made->files.program, &instance);
        if (!instance.fetchesProgram || made->files.program != &ReconcilerProgram::loader())
            continue;
        programs.emplace(&ReconcilerProgram::complete(), &instance);
        if (const QString name = publishedProgramName(root.view, instance); !profiles.contains(name)) {
            profiles.insert(name, instance.profile);
            why += programSources(instance) + publishedProgramSources(root.view, instance);
        }
    }
    QList<terraform::EmittedFile> &files = root.result.files;
    for (const auto &[program, instance] : programs) {
        // OpenTofu reads only the packed file. The other one is for people.
        for (const auto &[name, bytes] : {std::pair(QString(program->file), program->source.toByteArray()),
                                          std::pair(program->packedFile(), program->packedLines())}) {
            files.append({root.view.place.folder + u'/' + name, bytes});
            terraform::coverFile(files.last(), root.result.sources + programSources(*instance));
        }
    }
    if (profiles.isEmpty())
        return;
    files.append(parametersFile(root, profiles));
    terraform::coverFile(files.last(), root.result.sources + why);
    if (root.view.refersToSecrets) // the module calls have declared them
        std::ignore = secrets::replaceWithReferences(files.last().bytes, "local.sensitive");
}

} // namespace csis::aws
