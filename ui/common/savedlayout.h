// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QList>

// The stored format of the lock list's columns. Pure functions, for any thread.

namespace lockscope {

inline constexpr quint8 layoutVersion = 2;
/// The limits of a column's width, in pixels.
inline constexpr int narrowestSection = 32;
inline constexpr int widestSection = 4000;

struct SavedColumn {
    QByteArray id;
    qint32 width = 0; ///< 0: the default
    qint32 place = 0;
    bool isHidden = false;
};

struct SavedLayout {
    QByteArray sortColumn;
    bool isDescending = false;
    bool isKeyFitted = true;
    QList<SavedColumn> columns; ///< empty: the default columns
    quint8 version = layoutVersion; ///< as read
    bool knowsTokenColumn = true; ///< as read; stored after the columns since the list has replaced the tree
};

/// The LockColumn with this stored ID, or -1.
[[nodiscard]] int columnById(const QByteArray& id);
/// False if `saved` is no layout; `layout` is then unusable.
[[nodiscard]] bool readSavedLayout(const QByteArray& saved, SavedLayout& layout);
/// Always in the present version.
[[nodiscard]] QByteArray savedLayoutBytes(const SavedLayout& layout);

} // namespace lockscope
