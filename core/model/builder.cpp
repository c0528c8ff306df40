// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/model/describecommon.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::model {

schema::Check atLeast(int least, const QString &message)
{
    return [least, message](const QString &name, const QString &value) {
        return value.toInt() >= least ? QString() : message.arg(name, value);
    };
}

schema::Check duration(const QString &what)
{
    return [what](const QString &name, const QString &value) {
        static const QRegularExpression form(u"^[0-9]+[mhd]$"_s);
        return form.match(value.trimmed()).hasMatch()
            ? QString()
            : Say::tr("%1 '%2': teardown_after: duration '%3' must be <number><m|h|d>").arg(what, name, value);
    };
}

const Kind &elsewhereBuilderKind()
{
    static const Kind kind = [] {
        Describe<ElsewhereBuilder> d({.key = {}, .singular = Say::tr("builder"), .where = u"cfg"_s,
                                      .doc = Say::tr("An externally managed builder. Any key is accepted."),
                                      .unknown = UnknownKeys::Keep});
        describeBuilder(d, BuilderKeys::WithRuntimeAndState, {}, {}, Effect::Build);
        static const Kind registry{
            .key = u"server_registry"_s, .singular = Say::tr("server registry"),
            .doc = Say::tr("For an Okta group builder: an apply checks host names in Okta Privileged Access, adds alternative names, and removes the registrations of destroyed instances."),
            .fields = {{.name = u"api_host"_s, .required = true, .effect = Effect::Gate, .doc = Say::tr("Such as `https://example.pam.okta.com`.")},
                       {.name = u"team"_s, .required = true, .effect = Effect::Gate, .doc = Say::tr("Name of the team.")},
                       {.name = u"identity_root"_s, .type = FieldType::Boolean, .effect = Effect::Gate,
                        .doc = Say::tr("Generates a root module that reads the GIDs of this builder's groups from Okta. Leave it off if the Python program manages the groups.")}}};
        d.checked({.name = registry.key, .type = FieldType::Object, .effect = Effect::Gate, .doc = registry.doc, .object = [] { return &registry; }});
        return d.done();
    }();
    return kind;
}

const Kind &requiredPluginKind()
{
    static const Kind kind =
        Describe<RequiredPlugin>({.key = u"required_plugins"_s, .singular = Say::tr("provider"),
                                  .doc = Say::tr("A provider that the root module requires.")})
            .add(&RequiredPlugin::name, {.name = u"name"_s, .required = true, .doc = Say::tr("Local name of the provider.")})
            .add(&RequiredPlugin::version,
                 {.name = u"version"_s, .required = true, .doc = Say::tr("Version constraint, such as `>= 5.0`.")})
            .add(&RequiredPlugin::source, {.name = u"source"_s, .doc = Say::tr("Registry address, such as `hashicorp/aws`.")})
            .checked({.name = u"config"_s, .type = FieldType::Object, .effect = Effect::None,
                      .doc = Say::tr("Ignored.")})
            .done();
    return kind;
}

} // namespace csis::model
