// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/config/confreader.h"
#include "families/declared/namepattern.h"
#include "families/libraryhabits.h"

namespace lockscope {

/// One [library] section of shipped.conf, which describes its entries. A value.
struct LibrarySection {
    /// A key pattern with a literal part that rules out nearly all keys quickly.
    struct Key {
        NamePattern pattern;
        QByteArray part {};
    };

    QByteArray name {};
    QByteArray source {}; ///< the versions whose source code was read; may be empty
    QByteArrayList families {}; ///< empty: any
    std::vector<Key> keys {}; ///< empty: any
    std::vector<Key> exceptions {};
    LibraryHabits habits {};

    /// Whether one of `keys` matches, and none of `exceptions`.
    [[nodiscard]] bool names(QByteArrayView key) const;
};

/// Skips all other sections. A line that cannot be read is ignored, and its number is added to `faultyLines`.
[[nodiscard]] std::vector<LibrarySection> parseLibrarySections(const QByteArray& text, QList<int>& faultyLines);
/// Those of shipped.conf, in their order. Thread-safe.
[[nodiscard]] const std::vector<LibrarySection>& shippedLibrarySections();

} // namespace lockscope
