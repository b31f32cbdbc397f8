// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/checks/respframe.h"

namespace lockscope {

namespace {

constexpr qint64 largestFrameCount = qint64(512) * 1024 * 1024;

/// The number in the header line from `from` to its line feed at `end`; below -1 if there is no valid number.
qint64 frameHeaderCount(QByteArrayView bytes, qsizetype from, qsizetype end)
{
    bool isNumber = false;
    const qint64 count = bytes.sliced(from + 1, end - from - 1).trimmed().toLongLong(&isNumber);
    return isNumber && count <= largestFrameCount ? count : -2;
}

} // namespace

qsizetype respFrameLength(QByteArrayView bytes)
{
    qsizetype position = 0;
    for (qint64 missing = 1; missing > 0; --missing) {
        const qsizetype end = position < bytes.size() ? bytes.indexOf('\n', position) : -1;
        if (end < 0)
            return 0;

        const char type = bytes[position];
        const bool isBlob = QByteArrayView("$!=").contains(type);
        const bool isAggregate = QByteArrayView("*~>%|").contains(type);
        const qint64 count = isBlob || isAggregate ? frameHeaderCount(bytes, position, end) : -1;
        if (count < -1)
            return -1;

        position = end + 1;
        if (count < 0)
            continue;
        if (isBlob)
            position += count + 2;
        else if (type == '|') // attributes precede the value that they describe
            missing += 2 * count + 1;
        else
            missing += type == '%' ? 2 * count : count;
    }
    return position <= bytes.size() ? position : 0;
}

QByteArrayList respCommandWords(QByteArrayView frame)
{
    QByteArrayList words;
    if (!frame.startsWith('*')) {
        words = frame.toByteArray().simplified().split(' ');
        words.removeAll(QByteArray());
    }

    qsizetype position = frame.startsWith('*') ? frame.indexOf('\n') + 1 : frame.size();
    while (position < frame.size()) {
        const qsizetype end = frame.indexOf('\n', position);
        const qint64 size = frame[position] == '$' && end > 0 ? frameHeaderCount(frame, position, end) : -1;
        if (size < 0 || end + 1 + size > frame.size())
            return {};
        words.append(frame.sliced(end + 1, size).toByteArray());
        position = end + size + 3;
    }

    if (!words.isEmpty())
        words.first() = words.first().toUpper();
    return words;
}

} // namespace lockscope
