// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/model/describecommon.h"

namespace csis::model {

/// Adds the keys of RemovalPolicy to the description of an item.
template<typename T> void describeRemovalPolicy(Describe<T> &d)
{
    using namespace Qt::StringLiterals;
    d.add(&T::protect, {.name = u"protect"_s,
                        .type = FieldType::Boolean,
                        .defaultText = u"false"_s,
                        .effect = Effect::Gate,
                        .doc = Say::tr("Blocks any run that would destroy it, also after its entry is "
                                       "removed. To lift the protection, set it to false and apply."),
                        .form = {Say::tr("Protect from deletion"), Section::Protection}});
    d.add(&T::onRemove, {.name = u"on_remove"_s,
                         .type = FieldType::Choice,
                         .defaultText = u"destroy"_s,
                         .choices = {u"destroy"_s, u"retain"_s},
                         .effect = Effect::Gate,
                         .doc = Say::tr("What removing the entry does. With retain, the resource stays in "
                                        "AWS and is imported when you declare it again."),
                         .form = {Say::tr("When removed"), Section::Protection}});
    d.add(&T::movedFrom,
          {.name = u"moved_from"_s,
           .type = FieldType::TextList,
           .effect = Effect::Gate,
           .doc = Say::tr(
               "Earlier names. A resource recorded under one of them is renamed instead of destroyed."),
           .form = {Say::tr("Former names")}});
    d.add(&T::finalSnapshot,
          {.name = u"final_snapshot"_s,
           .type = FieldType::Boolean,
           .effect = Effect::Gate,
           .doc = Say::tr("Takes a snapshot before an EBS volume, or an instance's root "
                          "volume, is deleted. Defaults to `config.final_snapshots`."),
           .form = {Say::tr("Final snapshot"), Section::Protection, Traits::Ebs | Traits::Permanent}});
}

} // namespace csis::model
