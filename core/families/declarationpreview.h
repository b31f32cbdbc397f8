// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/familyregistry.h"
#include "locks/status/discovery.h"

// Which keys of a server the declared families and groups match. Pure functions, for any thread.

namespace lockscope {

/// A declared family or group without a key on the server. A value.
struct UnmatchedDeclaration {
    QByteArray name;
    int line = 0; ///< of its section
    QList<QByteArray> keyTexts {}; ///< as the file has them
    bool isGroup = false;
};

/// The scan for a preview. Its `matches` are empty if the registry has no declarations.
[[nodiscard]] DiscoveryOptions previewOptions(const std::shared_ptr<const FamilyRegistry>& registry);
/// Whether the report names every key that a declaration matches.
[[nodiscard]] bool isPreviewComplete(const DiscoveryReport& report);
/// Empty unless the preview is complete.
[[nodiscard]] QList<UnmatchedDeclaration> unmatchedDeclarations(
    const FamilyRegistry& registry, const DiscoveryReport& report);

} // namespace lockscope
