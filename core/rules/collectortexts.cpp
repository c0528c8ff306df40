// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// What is said when the files of a root are put together: what its parts ask for must fit.
#include "core/rules/areas.h"

using namespace Qt::StringLiterals;

namespace csis::rules {

QList<Rule> collectorRules()
{
    return {
        {u"provider.sources"_s, u"A provider has several sources"_s, Severity::Error, nullptr,
         u"A root module loads only one provider of each name."_s,
         u"Make `source:` under `required_plugins:` of the builders that the message names agree."_s,
         u"required_plugins:\n  - {name: aws, source: hashicorp/aws}\n  - {name: aws, source: example/aws}"_s,
         u"required_plugins:\n  - {name: aws, source: hashicorp/aws}"_s},
        {u"provider.versions"_s, u"No version meets every constraint on a provider"_s, Severity::Error, nullptr,
         u"No version of the provider could be installed."_s,
         u"Make `version:` under `required_plugins:` of the builders that the message names agree."_s,
         u"required_plugins:\n  - {name: aws, version: '>= 6'}\n  - {name: aws, version: '< 5'}"_s,
         u"required_plugins:\n  - {name: aws, version: '>= 5, < 7'}"_s},
        {u"provider.version-syntax"_s, u"A version constraint cannot be read"_s, Severity::Error, nullptr,
         u"OpenTofu would reject the constraint."_s,
         u"Write comparisons such as `>= 5, < 7` or `~> 5.1`."_s,
         u"required_plugins:\n  - {name: aws, version: five}"_s,
         u"required_plugins:\n  - {name: aws, version: '>= 5'}"_s},
        {u"provider.configured-twice"_s, u"A provider is configured twice under one alias"_s, Severity::Error, nullptr,
         u"Resources that name the alias could mean either."_s,
         u"Use the same runtime settings for the builders of one root module, or give them separate root modules."_s},
        {u"variable.redefined"_s, u"A variable has conflicting declarations"_s, Severity::Error, nullptr,
         u"OpenTofu allows one declaration per variable."_s,
         u"Use the same declaration for the builders of one root module, or give them separate root modules."_s},
        {u"state.rebound"_s, u"A root module has two backends"_s, Severity::Error, nullptr,
         u"A root module cannot store its state in two locations."_s,
         u"Name one backend under `state_configuration:` of the builders of the root."_s},
        {u"state.registered-twice"_s, u"A state backend is declared twice"_s, Severity::Error, nullptr,
         u"The location of the state would be ambiguous."_s,
         u"Remove one of the two entries, or give it another name."_s},
        {u"state.two-defaults"_s, u"Two state backends are the default"_s, Severity::Error, nullptr,
         u"The default location of the state would be ambiguous."_s,
         u"Remove `is_default:` from all but one."_s,
         u"state_backends:\n  - {name: a, type: local, is_default: true}\n  - {name: b, type: local, is_default: true}"_s,
         u"state_backends:\n  - {name: a, type: local, is_default: true}\n  - {name: b, type: local}"_s},
        {u"state.producer-unbound"_s, u"A root module whose outputs are read has no backend"_s, Severity::Error, nullptr,
         u"Outputs are read from the root module's state."_s,
         u"Declare a default state backend, or name one under `state_configuration:` of the root that is read."_s},
        {u"state.read-twice"_s, u"Two remote states have the same label"_s, Severity::Error, nullptr,
         u"Two builder names differ only in punctuation, so they produce the same label."_s,
         u"Change the name of one of the builders."_s},
        {u"sensitive.registered-twice"_s, u"Two encrypted values have the same name"_s, Severity::Error, nullptr,
         u"Two different values would be decrypted under the same name."_s,
         u"Give one of the two items another name, or write the same encrypted value at both places."_s},
        {u"sensitive.key"_s, u"The name of an encrypted value has an invalid character"_s, Severity::Error, nullptr,
         u"OpenTofu refers to the decrypted values by these names."_s,
         u"Change the name of the item or key that the message names."_s},
    };
}

} // namespace csis::rules
