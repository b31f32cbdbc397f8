// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/rueidisnames.h"

#include "base/text/bytetext.h"
#include "families/model/bytetests.h"

namespace lockscope {

namespace {

constexpr char rueidisLastIndex = '2';

/// Where I starts behind a default prefix; -1 if the key has none.
qsizetype rueidisDefaultIndexStart(QByteArrayView key)
{
    for (const QByteArrayView prefix : { QByteArrayView("rueidislock:"), QByteArrayView("valkeylock:") }) {
        if (key.startsWith(prefix))
            return prefix.size();
    }
    return -1;
}

/// The positions of the digits that could be I.
QList<qsizetype> rueidisIndexPositions(QByteArrayView key)
{
    constexpr qsizetype mostPositions = 3;
    QList<qsizetype> positions;
    for (qsizetype at = 2; at + 2 < key.size() && positions.size() < mostPositions; ++at) {
        if (key[at - 1] == ':' && key[at] >= '0' && key[at] <= rueidisLastIndex && key[at + 1] == ':')
            positions.append(at);
    }
    return positions;
}

} // namespace

int rueidisDefaultIndexOf(QByteArrayView key)
{
    const qsizetype start = rueidisDefaultIndexStart(key);
    const qsizetype end = start < 0 ? -1 : key.indexOf(':', start);
    if (end <= start || !isDecimal(key.sliced(start, end - start)))
        return -1;
    return key.sliced(start, end - start).toInt();
}

QByteArrayList rueidisSiblingsOf(const QByteArray& key)
{
    const bool hasDefaultPrefix = rueidisDefaultIndexOf(key) >= 0;
    const QList<qsizetype> positions
        = hasDefaultPrefix ? QList { rueidisDefaultIndexStart(key) } : rueidisIndexPositions(key);

    QByteArrayList siblings;
    for (const qsizetype at : positions) {
        for (char index = '0'; index <= rueidisLastIndex; ++index)
            siblings.append(key.first(at) + index + key.sliced(key.indexOf(':', at)));
    }
    siblings.removeAll(key);
    return siblings;
}

QByteArray rueidisTellingKeyOf(const KeySample& sample)
{
    if (sample.type != KeyType::String || sample.value.size() != rueidisTokenBytes || sample.ttlMs < 0)
        return {};
    if (rueidisDefaultIndexOf(sample.key) >= 0 || isUtf8(sample.value))
        return {};

    // A client acquires the copies in order, so the first other one belongs to every majority.
    return rueidisSiblingsOf(sample.key).value(0);
}

} // namespace lockscope
