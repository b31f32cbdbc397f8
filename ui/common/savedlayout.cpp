// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/savedlayout.h"

#include "table/lockcolumn.h"

#include <QDataStream>
#include <QIODevice>

#include <algorithm>

namespace lockscope {

namespace {

bool isSane(const SavedLayout& layout)
{
    if (columnById(layout.sortColumn) < 0 || layout.columns.size() > 100)
        return false;
    return std::all_of(layout.columns.begin(), layout.columns.end(), [](const SavedColumn& column) {
        const bool isWidthSane
            = column.width == 0 || (column.width >= narrowestSection && column.width <= widestSection);
        return isWidthSane && column.place >= 0 && column.place < 100;
    });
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
    quint8 count = 0;
    stream >> layout.version;
    if (layout.version < 1 || layout.version > layoutVersion)
        return false;
    stream >> layout.sortColumn >> layout.isDescending >> layout.isKeyFitted >> count;
    for (int i = 0; i < count && stream.status() == QDataStream::Ok; ++i) {
        SavedColumn column;
        stream >> column.id >> column.width >> column.place >> column.isHidden;
        layout.columns.append(column);
    }
    layout.knowsTokenColumn = !stream.atEnd();
    return stream.status() == QDataStream::Ok && isSane(layout);
}

QByteArray savedLayoutBytes(const SavedLayout& layout)
{
    QByteArray saved;
    QDataStream stream(&saved, QIODevice::WriteOnly);
    stream.setVersion(QDataStream::Qt_6_0);
    stream << layoutVersion << layout.sortColumn << layout.isDescending << layout.isKeyFitted
           << quint8(layout.columns.size());
    for (const SavedColumn& column : layout.columns)
        stream << column.id << column.width << column.place << column.isHidden;
    stream << true; // knowsTokenColumn
    return saved;
}

} // namespace lockscope
