// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QList>

namespace lockscope {

/// How well a text fits a name, from worst to best.
enum class NameFit : quint8 { None, Substring, Words };

/// Finds the name of a job or lock in keys, ignoring case and separators: `weekly-invoice` fits
/// `job-lock:default:weeklyInvoice`. An immutable value, for any thread.
class NameQuery {
public:
    /// Fits nothing.
    NameQuery() = default;
    explicit NameQuery(const QByteArray& name);

    /// True if the name has no letter or digit. Such a name fits nothing.
    [[nodiscard]] bool isEmpty() const { return m_folded.isEmpty(); }
    /// Words: the name is a run of whole words. A word ends at a separator, before a capital that begins another word,
    /// and between a letter and a digit. Separators between two digits must agree, so `1.23` does not fit `12.3`.
    [[nodiscard]] NameFit fit(QByteArrayView text) const;
    /// A glob with which a server preselects keys for fit(). It has at most three stars, because older servers take
    /// exponential time for many. It misses a key that has a separator between the first two or the last two letters of
    /// the name's longest word.
    [[nodiscard]] QByteArray serverGlob() const;

private:
    [[nodiscard]] qsizetype endOfMatch(QByteArrayView text, qsizetype start) const;

    QByteArray m_folded; // the letters and digits in lower case, with a space between two numbers
    QByteArray m_longestWord; // in lower case
};

} // namespace lockscope
