// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayView>
#include <QHash>
#include <QSet>
#include <QVarLengthArray>

namespace lockscope {

/// Counts keys with similar names. Once too many have existed together, they are a crowd, and stay one, because the
/// further keys of a crowd are not counted. No I/O; one thread.
class KeyCrowds {
public:
    /// A set of similar names.
    struct Circle {
        quint64 id = 0;
        bool isKin = false; ///< the names only begin or end alike, which ranks them lower, but makes no crowd
    };
    using Circles = QVarLengthArray<Circle, 8>;

    /// The circles to which the key belongs.
    [[nodiscard]] static Circles circlesOf(QByteArrayView key);

    /// Where reads affect eviction, a scan reads only `mostSimilarKeys` + 1 lookalikes, so that many may be any number.
    void setReadsScreened(bool areScreened) { m_areReadsScreened = areScreened; }

    /// Counts a key that is in no crowd. Returns whether it has made one.
    bool add(const Circles& key);
    /// Undoes add().
    void remove(const Circles& key);
    /// The ID of the key's crowd; 0 if it is in none.
    [[nodiscard]] quint64 crowdOf(const Circles& key) const;
    /// How many similar keys were counted, including this one.
    [[nodiscard]] qsizetype companyOf(const Circles& key) const { return largestCircle(key, false); }
    /// The same for keys with as many segments and the same first or last one.
    [[nodiscard]] qsizetype kinOf(const Circles& key) const { return largestCircle(key, true); }

private:
    [[nodiscard]] qsizetype largestCircle(const Circles& key, bool isKin) const;

    QHash<quint64, qsizetype> m_counts; // by circle
    QSet<quint64> m_crowds;
    bool m_areReadsScreened = false;
};

} // namespace lockscope
