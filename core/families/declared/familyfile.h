// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/config/confreader.h"
#include "families/declared/familydeclaration.h"

namespace lockscope {

using FamilyFileFault = ConfFault;

/// What a families file says. Only one without faults may be used.
struct FamilyFileContents {
    std::vector<FamilyDeclaration> families;
    QList<OwnerPattern> owners; ///< for tokens of any family
    std::vector<GroupDeclaration> groups;
    QList<FamilyFileFault> faults; ///< by line
    QList<FamilyFileFault> doubts; ///< by line: what is used as it stands, though it is probably not what was meant
};

/// Larger files are no families files.
inline constexpr qsizetype maximumFamilyFileBytes = 1024 * 1024;
/// More declarations than anybody has; ids are bytes.
inline constexpr size_t maximumDeclaredFamilies = 100;
inline constexpr size_t maximumDeclaredGroups = 250;
/// Of all groups together. Every lock is matched against each pattern.
inline constexpr int maximumGroupPatterns = 2500;

/// Reads the text of a families file (format: docs/reference/families-file.md), as any editor saves it. `fileName` is
/// what rules call it. Never fails: faults are in the result.
[[nodiscard]] FamilyFileContents parseFamilyFile(const QByteArray& text, const QString& fileName);

/// Reads the families that come with the program (resources/families/shipped.conf), which are written as the operator's
/// are. A family of the operator's may have the name of one of them, and takes its place.
/// The checks would take a fifth of a short command, so only the tests set `isChecked`.
[[nodiscard]] FamilyFileContents parseShippedFamilies(const QByteArray& text, bool isChecked = false);

/// What a new file begins with: everything explained, all of it commented out.
[[nodiscard]] QByteArray familyFileTemplate();

} // namespace lockscope
