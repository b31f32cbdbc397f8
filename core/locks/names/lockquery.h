// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/names/namequery.h"

#include <QString>

#include <chrono>

namespace lockscope {

/// The locks that an operator asks about. An immutable value, for any thread.
class LockQuery {
public:
    enum class Kind : quint8 {
        Key,
        Pattern, ///< a glob, unless a lock has exactly this key
        Name,
        KeyOrName, ///< a key if that key is seen or remembered
    };

    LockQuery(const QByteArray& text, Kind kind);
    /// A pattern if the argument contains `*` or is the short form of a key, and otherwise KeyOrName.
    [[nodiscard]] static LockQuery ofArgument(const QByteArray& text);

    [[nodiscard]] const QByteArray& text() const { return m_text; }
    [[nodiscard]] Kind kind() const { return m_kind; }
    [[nodiscard]] bool mayBeName() const { return m_kind == Kind::Name || m_kind == Kind::KeyOrName; }
    /// Empty unless mayBeName().
    [[nodiscard]] const NameQuery& name() const { return m_name; }
    /// Whether the query can mean exactly this key.
    [[nodiscard]] bool isKey(QByteArrayView key) const { return m_kind != Kind::Name && key == QByteArrayView(m_text); }
    /// The exact key, the key of a short form and the keys of a pattern fit as NameFit::Words.
    [[nodiscard]] NameFit fit(QByteArrayView key) const;

private:
    QByteArray m_text;
    Kind m_kind;
    NameQuery m_name;
};

/// The limit of a search for the key of a short form. Its scan usually ends far sooner, at that key.
inline constexpr std::chrono::minutes shortKeySearchLimit { 10 };

/// A key that a LockQuery has found. A value.
struct LockMatch {
    qint32 database = 0;
    QByteArray key {};
    NameFit fit = NameFit::None;
    QString storedName {}; ///< the job or field that fits, if the key does not; ready for display
    bool isLock = false; ///< false: nothing has shown the key to be one
    bool isHeld = false; ///< at the end of the search
    bool exists = false; ///< a scan found the key
    bool hasWaiters = false; ///< clients have subscribed to its channel
    qint64 lastHeldMs = 0; ///< wall clock; 0 if it was never seen held
};

/// What a search of the key names on the servers has found. A value.
struct FoundKeys {
    QList<LockMatch> matches {};
    QList<qint32> databases {}; ///< that were searched, at least in part
    bool isComplete = true; ///< false: a limit or an error ended the search early
};

} // namespace lockscope
