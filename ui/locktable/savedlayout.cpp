// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/savedlayout.h"

#include "locktable/lockcolumns.h"
#include "table/lockcolumn.h"

#include <QDataStream>

#include <algorithm>

namespace lockscope {

namespace {

bool isSane(const SavedLayout& layout)
{
    if (columnById(layout.sortColumn) < 0 || layout.columns.isEmpty() || layout.columns.size() > 100)
        return false;
    return std::all_of(layout.columns.begin(), layout.columns.end(), [](const SavedColumn& column) {
        return column.width >= narrowestSection && column.width <= widestSection && column.place >= 0
            && column.place < 100;
    });
}

// Version 1 was written at each end of the program, whether anything had been chosen or not.
bool isFormerDefault(const SavedLayout& layout)
{
    constexpr int shownFirst = int(LockColumn::Renewals) + 1;
    for (int i = 0; i < int(layout.columns.size()); ++i) {
        const SavedColumn& column = layout.columns[i];
        if (columnById(column.id) != i || column.place != i || column.isHidden != (i >= shownFirst))
            return false;
    }
    return layout.sortColumn == "remaining" && !layout.isDescending;
}

void takePresentDefault(SavedLayout& layout)
{
    layout.sortColumn = lockColumnSpec(usualLockSort.column).id;
    layout.isDescending = usualLockSort.order == Qt::DescendingOrder;
    layout.columns.clear();
}

// The table hid the token by default, so that was nobody's choice.
void showTokenColumn(SavedLayout& layout)
{
    const auto token = std::ranges::find(layout.columns, QByteArray("token"), &SavedColumn::id);
    const auto holder = std::ranges::find(layout.columns, QByteArray("owner"), &SavedColumn::id);
    if (token == layout.columns.end() || holder == layout.columns.end() || !token->isHidden)
        return;

    const qint32 place = holder->place + 1;
    for (SavedColumn& column : layout.columns)
        column.place += column.place >= place ? 1 : 0;
    *token = { token->id, 0, place, false };
}

} // namespace

int columnById(const QByteArray& id)
{
    for (int i = 0; i < lockColumnCount; ++i) {
        if (id == lockColumnSpec(LockColumn(i)).id)
            return i;
    }
    return -1;
}

bool readSavedLayout(const QByteArray& saved, SavedLayout& layout)
{
    QDataStream stream(saved);
    stream.setVersion(QDataStream::Qt_6_0);
    quint8 version = 0;
    quint8 count = 0;
    stream >> version;
    if (version < 1 || version > layoutVersion)
        return false;
    stream >> layout.sortColumn >> layout.isDescending >> layout.isKeyFitted >> count;
    for (int i = 0; i < count && stream.status() == QDataStream::Ok; ++i) {
        SavedColumn column;
        stream >> column.id >> column.width >> column.place >> column.isHidden;
        layout.columns.append(column);
    }
    if (stream.status() != QDataStream::Ok || !isSane(layout))
        return false;
    if (version == 1 && isFormerDefault(layout))
        takePresentDefault(layout);
    if (stream.atEnd())
        showTokenColumn(layout);
    return true;
}

} // namespace lockscope
