// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/schema/field.h"

// The keys for an account that others manage, and for data that exists already. csis.yaml has them too.
namespace csis::model {

/// What the role of a group's instances may use outside the project.
struct Access
{
    QStringList read; ///< `s3://BUCKET` or `s3://BUCKET/PREFIX`
    QStringList write;
    QStringList policies; ///< ARNs

    friend bool operator==(const Access &, const Access &) = default;
};

/// `BUCKET` or `BUCKET/PREFIX`.
QString s3Location(const QString &url);

const schema::Kind &accessKind();
schema::Field accessField();
schema::Field defaultTagsField(const QString &name);
schema::Field ignoreTagsField();
schema::Field permissionsBoundaryField();

} // namespace csis::model
