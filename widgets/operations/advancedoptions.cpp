// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/operations/advancedoptions.h"

using namespace Qt::StringLiterals;

namespace csis::shell {

CommandField AdvancedOptions::fieldFor(const desk::CommandDeclaration::Option &option)
{
    // The label, and what an empty field shows.
    const QMap<QString, std::pair<QString, QString>> words{
        {u"--allow-change"_s, {tr("Allowed changes"), tr("ADDRESS=RULE, as a blocked plan names them")}},
        {u"--config"_s, {tr("List of exceptions"), tr("a YAML file with public_safe.allow")}},
        {u"--discard"_s, {tr("Unrecorded instances and volumes to delete"), tr("their IDs")}},
        {u"--iam-policy"_s, {tr("Only show the policy that the test needs"), {}}},
        {u"--identity"_s, {tr("Private key"), tr("optional")}},
        {u"--include-ignored"_s, {tr("Also scan the files that git ignores"), {}}},
        {u"--lock-timeout"_s, {tr("Seconds to wait for a lock"), u"120"_s}},
        {u"--machine-type"_s, {tr("Instance type (x86)"), u"t3.micro"_s}},
        {u"--model"_s, {tr("Model"), tr("the image's model")}},
        {u"--os"_s, {tr("Operating system"), {}}},
        {u"--part"_s, {tr("Part of the policy"), tr("all")}},
        {u"--portable"_s,
         {tr("Find the instances by their tags, so that the entries survive a replacement"), {}}},
        {u"--prefix"_s, {tr("Prefix of the host names"), tr("optional")}},
        {u"--profile"_s, {tr("AWS profile"), tr("the project's profile")}},
        {u"--metrics"_s, {tr("Show only the permission to read running hours"), {}}},
        {u"--release-lock"_s, {tr("Lock of a killed run to release"), tr("its ID")}},
        {u"--restore-access"_s, {tr("Withdrawn access to grant again"), tr("a location or a policy")}},
        {u"--adopt"_s, {tr("Role of another project to use anyway"), tr("its name")}},
        {u"--roles"_s, {tr("Show the roles that an administrator must create"), {}}},
        {u"--runtime"_s, {tr("Runtime"), tr("optional")}},
        {u"--sso-region"_s, {tr("Region of the portal"), tr("the profile's region")}},
        {u"--staged"_s, {tr("Scan only the files that are staged for the next commit"), {}}},
        {u"--sync"_s, {tr("First take over what colleagues have applied"), {}}},
        {u"--timeout"_s, {tr("Seconds to wait for the first boot"), u"600"_s}},
        {u"--tree"_s, {tr("Directory"), tr("the project's directory")}},
        {u"--vpc"_s, {tr("VPC"), tr("the default VPC")}}};
    if (const auto known = words.constFind(option.name); known != words.cend())
        return {.label = known->first, .option = option.name, .hint = known->second, .isAdvanced = true};
    if (option.type == desk::CommandDeclaration::Option::Type::Flag)
        return {.label = option.help, .option = option.name, .isAdvanced = true};
    QString label = option.name.sliced(2).replace(u'-', u' ');
    label[0] = label.at(0).toUpper();
    return {.label = label, .option = option.name, .hint = option.help, .isAdvanced = true};
}

} // namespace csis::shell
