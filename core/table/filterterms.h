// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayList>
#include <QString>

namespace lockscope {

// Filter terms that Lockscope generates. Each term matches exactly the given bytes, including case, and stays intact
// in a line of alerts.conf. All functions are thread-safe.

/// `key==lock:order:1`
[[nodiscard]] QString exactKeyTerm(const QByteArray& key);
/// `key==orders:*`
[[nodiscard]] QString keyPrefixTerm(const QByteArray& prefix);
/// For a pattern of locks/names/keypattern.h, in which only `*` is special.
[[nodiscard]] QString keyPatternTerm(const QByteArray& pattern);
/// `holder==worker-7`: a whole token or owner.
[[nodiscard]] QString exactHolderTerm(const QByteArray& holder);
/// `holder==worker-7:*`
[[nodiscard]] QString holderPrefixTerm(const QByteArray& prefix);

/// The value of an `==` term. Case matters, `*` outside quotes matches any bytes, and everything else is literal apart
/// from the escapes of displayText().
class ExactPattern {
public:
    ExactPattern() = default;
    explicit ExactPattern(const QString& value);

    [[nodiscard]] bool startsWith(QByteArrayView prefix) const { return m_literals.value(0).startsWith(prefix); }
    [[nodiscard]] bool matches(QByteArrayView bytes) const;
    /// The same pattern for SCAN MATCH.
    [[nodiscard]] QByteArray redisGlob() const;

private:
    QByteArrayList m_literals; // between the stars
};

} // namespace lockscope
