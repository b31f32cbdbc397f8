// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "connections/connectionchoice.h"

#include <QByteArray>

namespace lockscope {

/// The tabs that the next start restores. A value.
struct StoredTabs {
    QList<ConnectionChoice> tabs;
    int current = -1; ///< index in `tabs`; -1: the Overview
};

inline constexpr int mostStoredTabs = 100;

/// JSON for the settings. It contains no password, and nothing about enabled writes.
[[nodiscard]] QByteArray storedTabsText(const StoredTabs& stored);
/// Skips entries that cannot be read, and those beyond mostStoredTabs. An unknown environment is read as production.
[[nodiscard]] StoredTabs parseStoredTabs(const QByteArray& text);

} // namespace lockscope
