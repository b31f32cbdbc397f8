// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"
#include "base/result.h"

// Declares in the families file that the behavior of a lock group is normal. The file functions block briefly.
namespace lockscope {

/// The role that would make this problem normal; empty if no declaration should silence it.
[[nodiscard]] std::optional<LockRole> normalRoleOf(const Problem& problem);
/// The role to preselect for the group of `key`: `likely`, or for a mutex the role that would explain its lead. Empty
/// if there is none, or the group's behavior contradicts it.
[[nodiscard]] std::optional<LockRole> preselectedRole(
    const QByteArray& key, LockRole likely, const ProblemReport& report);

/// The `[group]` section that would declare the group of `key`, with a name that the file does not use yet.
/// Errors: Unreadable; Usage if the file has errors, already declares the key, or has no room for another group.
[[nodiscard]] Result<QByteArray> proposeGroup(const QString& file, const QByteArray& key, LockRole role);
/// Appends a proposed section, and creates the file if necessary. Errors: as proposeGroup(), and Storage.
[[nodiscard]] Status addGroupSection(const QString& file, const QByteArray& section);
/// Removes a section that addGroupSection() wrote, and keeps all other changes to the file.
/// Errors: Unreadable, Storage; Usage if the section has been edited since.
[[nodiscard]] Status removeGroupSection(const QString& file, const QByteArray& section);

} // namespace lockscope
