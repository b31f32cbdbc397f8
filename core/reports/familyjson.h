// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/declared/familyfile.h"
#include "families/familyregistry.h"
#include "locks/status/discovery.h"

namespace lockscope {

/// What `lockscope-cli families` knows of the families and of the file that declares some of them.
struct FamilyOverview {
    std::shared_ptr<const FamilyRegistry>
        registry; ///< built-in and declared ones; only built-in ones while there are faults
    QString file;
    bool fileExists = false;
    QList<FamilyFileFault> faults;
    QList<FamilyFileFault> doubts;
    std::optional<DiscoveryReport> preview; ///< where a server was asked
};

/// One document without a line end; docs/reference/json.md describes its fields.
[[nodiscard]] QByteArray familiesToJson(const FamilyOverview& overview);

} // namespace lockscope
