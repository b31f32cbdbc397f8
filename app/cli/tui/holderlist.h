// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/tui/lockanswers.h"
#include "operations/release/releasereview.h"

namespace lockscope::cli {

/// The holders of a shared lock on its page, each with a check mark that selects it for the release. The review
/// has one lock, for which offersHolderChoice() is true.
class HolderList {
public:
    /// Tab moves the cursor, Space toggles the holder under it, and `a` toggles all holders. Returns the selection
    /// after the key, or no value if the key is not one of these.
    [[nodiscard]] std::optional<QByteArrayList> take(const TerminalInput& input, const ReleaseReview& review);
    [[nodiscard]] QList<LockAnswer> lines(const ReleaseReview& review) const;
    /// While a question has the focus, the keys go into its answer, and lines() does not offer them.
    void setHasFocus(bool hasFocus) { m_hasFocus = hasFocus; }

private:
    /// The first selected holder until the operator moves the cursor.
    [[nodiscard]] qsizetype cursorIn(const QByteArrayList& holders, const QByteArrayList& selected) const;

    std::optional<QByteArray> m_cursor; ///< a token, because the list changes when holders come and go
    bool m_hasFocus = true;
};

} // namespace lockscope::cli
