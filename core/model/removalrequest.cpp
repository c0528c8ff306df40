// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/model/removalrequest.h"

#include "core/model/describecommon.h"

using namespace Qt::StringLiterals;

namespace csis::model {

const schema::Kind &removalRequestKind()
{
    static const schema::Kind kind =
        schema::Describe<RemovalRequest>(
            {.key = u"removed"_s,
             .singular = Say::tr("removal request"),
             .doc = Say::tr("A request to delete one resource, or to stop managing it.")})
            .add(&RemovalRequest::kind, {.name = u"kind"_s,
                                         .type = FieldType::Choice,
                                         .required = true,
                                         .choices = {u"storage"_s, u"instance"_s},
                                         .mayBeEncrypted = false,
                                         .effect = Effect::Gate,
                                         .doc = Say::tr("What the entry declared.")})
            .add(&RemovalRequest::name, {.name = u"name"_s,
                                         .required = true,
                                         .mayBeEncrypted = false,
                                         .effect = Effect::Gate,
                                         .doc = Say::tr("The name that the entry had.")})
            .add(&RemovalRequest::id,
                 {.name = u"id"_s,
                  .required = true,
                  .mayBeEncrypted = false,
                  .effect = Effect::Gate,
                  .doc = Say::tr("The resource. A later one with the same name is not affected.")})
            .add(&RemovalRequest::keep, {.name = u"keep"_s,
                                         .type = FieldType::Boolean,
                                         .defaultText = u"false"_s,
                                         .mayBeEncrypted = false,
                                         .effect = Effect::Gate,
                                         .doc = Say::tr("Leaves the resource in AWS and stops managing it.")})
            .add(&RemovalRequest::finalSnapshot,
                 {.name = u"final_snapshot"_s,
                  .type = FieldType::Boolean,
                  .defaultText = u"false"_s,
                  .mayBeEncrypted = false,
                  .effect = Effect::Gate,
                  .doc = Say::tr("Takes a final snapshot even if the last apply recorded none.")})
            .done();
    return kind;
}

} // namespace csis::model
