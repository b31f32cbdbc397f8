// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QList>

namespace lockscope {

/// How long the busiest keys of a lock group were held. It keeps a few dozen keys, however many there are, and knows
/// the error that this causes (the Space-Saving algorithm). An implicitly shared value; times are ms.
class KeyTimes {
public:
    [[nodiscard]] static quint32 printOf(const QByteArray& key);

    /// `ms` is negative if it corrects an earlier time.
    void add(quint32 print, qint64 ms);
    /// Any key may have been held for up to `ms` longer than was added.
    void addUncounted(qint64 ms);
    void add(const KeyTimes& other); ///< of another time, or of other keys

    /// Bounds of the time for which the busiest key was held.
    [[nodiscard]] double leastMs() const;
    [[nodiscard]] double mostMs() const;

private:
    struct Key {
        quint32 print = 0;
        float ms = 0;
        float uncountedMs = 0; ///< an upper bound

        [[nodiscard]] float mostMs() const { return ms + uncountedMs; }
    };
    [[nodiscard]] Key& keyOf(quint32 print);
    void trim();

    QList<Key> m_keys;
    float m_unlistedMs = 0; // no other key was held for longer
};

} // namespace lockscope
