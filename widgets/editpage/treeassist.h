// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/loader.h"
#include "widgets/editor/schemaassist.h"
#include "widgets/workspace/machinetypelists.h"
#include "widgets/workspace/shownproject.h"

namespace csis::shell {

/// Completion and hover from the schema and the tree as it was judged last.
class TreeAssist : public editor::SchemaAssist
{
public:
    TreeAssist();
    void setTree(std::shared_ptr<const config::Loaded> loaded) { m_loaded = std::move(loaded); }

    /// Leads from the lines of the editor to those of the tree, if that is of an earlier text.
    void setLineMap(const LineMap &lines) { m_lines = lines; }
    void setMachineTypes(const MachineTypeLists &lists) { m_machineTypes = lists; }
    /// Inside of `{{ }}` the names that may stand there; else as the schema has it.
    editor::Proposals complete(const QString &path, const QString &text, int line, int column) const override;
    /// On a text with templates what it becomes, and where each part came from.
    editor::HoverText hover(const QString &path, const QString &text, int line, int column) const override;

private:
    std::shared_ptr<const config::Loaded> m_loaded;
    LineMap m_lines;
    MachineTypeLists m_machineTypes;
};

} // namespace csis::shell
