// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"
#include "core/meta/records.h"
#include "core/schema/field.h"
#include "core/yaml/edits.h"

#include <QCoreApplication>

namespace csis::rules {

/// The value that the generator uses for a field.
struct EffectiveValue
{
    QString text = {};   ///< as it could be written; empty if no single value says the same
    QString origin = {}; ///< for people; empty for a value that is used as it is written
    Location where = {}; ///< of the key elsewhere that decides it
};

/// Finds the values in effect for one item, with the functions that the generator calls. Encrypted values
/// stay encrypted.
class EffectiveValues
{
    Q_DECLARE_TR_FUNCTIONS(csis::rules::EffectiveValues)

public:
    /// The arguments must outlive this object, and the item must exist.
    EffectiveValues(const config::Configuration &configuration, const meta::MetaState &meta,
                    const model::ItemRef &item);

    bool usesAliases = false; ///< a default builder is named as csis.yaml would name it

    /// A combination of schema::Traits.
    unsigned traits() const;
    /// `within` leads from the item to the mapping that has the field.
    EffectiveValue of(const yaml::Path &within, const schema::Field &field) const;

private:
    EffectiveValue ofWritten(const yaml::Node &node) const;
    std::optional<EffectiveValue> ofInstance(const model::Instance &instance, const QString &key) const;
    std::optional<EffectiveValue> ofMount(const model::Instance &instance, const yaml::Node &mount,
                                          const QString &key) const;
    std::optional<EffectiveValue> ofStorage(const model::Storage &storage, const QString &key) const;
    EffectiveValue rootVolumeSize(const model::Instance &instance) const;
    EffectiveValue finalSnapshot(bool isTaken) const;
    EffectiveValue inherited(const QString &text, const model::Item &from, const QString &key) const;
    EffectiveValue ofModule(const QString &set, const QString &moduleDefault, const QString &key) const;

    const config::Configuration &m_configuration;
    const meta::MetaState &m_meta;
    const model::Item &m_item;
    const model::Builder *m_builder = nullptr; ///< of an instance or a storage
    const model::AwsRuntime *m_runtime = nullptr;
};

} // namespace csis::rules
