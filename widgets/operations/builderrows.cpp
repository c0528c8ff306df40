// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/operations/builderrows.h"

#include "core/config/resourceedits.h"

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

class BuilderRows
{
    Q_DECLARE_TR_FUNCTIONS(csis::shell::BuilderRows)

public:
    BuilderRows(QList<FormField> &rows, const config::Configuration &project, const schema::Kind &kind,
                const AddForm::Values &values)
        // Values that are encrypted stay encrypted in the new entry.
        : m_rows(rows), m_project(project.forEmission()), m_kind(kind), m_values(values)
    {
    }

    void addRuntimeRows()
    {
        const auto *found = dynamic_cast<const model::AwsRuntime *>(m_project.defaultBuilder(m_kind.key));
        const model::AwsRuntime usual = found ? *found : model::AwsRuntime();
        row(u"default_machine_type"_s).value = usual.defaultMachineType;
        row(u"account_id"_s).value = usual.accountId;
        row(u"credentials.profile_name"_s).value = usual.credentials.profileName;
        addNetworkRows();
        row(u"state_configuration"_s).value = usual.stateConfiguration;
        row(u"state_configuration"_s).field.form.label = tr("State backend");
        row(u"session_mechanism"_s).value = usual.sessionMechanism;
        if (const QString mechanism = m_values.value(u"session_mechanism"_s, usual.sessionMechanism);
            !mechanism.isEmpty()) {
            // An instance profile is global to its account, and has no region.
            row(u"session_instance_profile"_s).value = usual.sessionInstanceProfile;
        }
    }

    void addRootModuleRows()
    {
        using enum config::BuilderClass;
        QList<const model::Builder *> models{m_project.defaultBuilder(m_kind.key)};
        for (const config::BuilderPtr &builder :
             m_project.builders.value(Storage) + m_project.builders.value(Instance))
            models.append(builder.get());
        models.removeIf([](const model::Builder *one) { return pluginsOf(one) == nullptr; });
        row(u"executable"_s).value = models.isEmpty() ? QString() : models.first()->executable;

        model::RequiredPlugin provider{u"aws"_s, u">= 5.0, < 7.0"_s, u"hashicorp/aws"_s, {}};
        for (const model::Builder *builder : std::as_const(models)) {
            const QList<model::RequiredPlugin> &plugins = *pluginsOf(builder);
            if (const auto aws = std::ranges::find(plugins, provider.name, &model::RequiredPlugin::name);
                aws != plugins.end()) {
                provider = *aws;
                break;
            }
        }
        addFixed(u"required_plugins.name"_s, provider.name);
        addFixed(u"required_plugins.source"_s, provider.source);
        FormField &version = row(u"required_plugins.version"_s);
        version.value = provider.version;
        version.field.form.label = tr("AWS provider version");
    }

private:
    static const QList<model::RequiredPlugin> *pluginsOf(const model::Builder *builder)
    {
        if (const auto *storage = dynamic_cast<const model::AwsStorageBuilder *>(builder))
            return &storage->requiredPlugins;
        const auto *instance = dynamic_cast<const model::TofuInstanceBuilder *>(builder);
        return instance ? &instance->requiredPlugins : nullptr;
    }

    // A network belongs to one region, so none is copied. Without IDs, the region's default VPC is used.
    void addNetworkRows()
    {
        const auto isDefault = [this](const QString &path) {
            return m_values.value(path).isEmpty() || m_values.value(path) == "default"_L1;
        };
        const QString vpc = u"networking.network"_s;
        const QString subnet = u"networking.subnets.subnet_id"_s;
        const QString region = m_values.value(u"region"_s);
        row(vpc).fallback = u"default"_s;
        row(subnet).fallback = isDefault(vpc) ? u"default"_s : QString();
        row(subnet).field.required = !isDefault(vpc);
        row(u"networking.subnets.availability_zone"_s).fallback =
            isDefault(subnet) && !region.isEmpty() ? QString(region + u'a') : QString();
        addFixed(u"networking.subnets.is_default"_s, u"true"_s);
        row(u"networking.addl_security_groups"_s);
    }

    /// Adds the row if it is not there yet.
    FormField &row(const QString &path)
    {
        const auto found = std::ranges::find(m_rows, path, &FormField::path);
        return found != m_rows.end()
                   ? *found
                   : m_rows.emplaceBack(path, *config::fieldsAlong(m_kind, path.split(u'.')).last());
    }

    void addFixed(const QString &path, const QString &value)
    {
        FormField &fixed = row(path);
        fixed.fallback = value;
        fixed.isAsked = false;
    }

    QList<FormField> &m_rows;
    const config::Configuration &m_project;
    const schema::Kind &m_kind;
    const AddForm::Values &m_values;
};

} // namespace

void completeBuilderRows(QList<FormField> &rows, const config::Configuration &project,
                         const schema::Kind &kind, const AddForm::Values &values)
{
    if (&kind == &model::awsRuntimeKind())
        BuilderRows(rows, project, kind, values).addRuntimeRows();
    else if (kind.key == "storage_builders"_L1 || kind.key == "instance_builders"_L1)
        BuilderRows(rows, project, kind, values).addRootModuleRows();
}

} // namespace csis::shell
