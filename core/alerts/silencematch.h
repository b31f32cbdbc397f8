// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/alertrules.h"
#include "alerts/notice.h"
#include "base/result.h"
#include "table/lockfilter.h"

namespace lockscope {

/// Decides which alerts a silence covers. Immutable; thread-safe.
class SilenceMatcher {
public:
    explicit SilenceMatcher(const Silence& silence);

    /// `lock` is null for an alert that is about no single lock.
    [[nodiscard]] bool covers(const QString& rule, const LockRecord* lock, SteadyTime now) const;
    /// The rule whose alerts are all covered; empty: the silence selects locks.
    [[nodiscard]] QString onlyRule() const { return m_filter ? QString() : m_rule; }

private:
    QString m_rule;
    std::optional<LockFilter> m_filter;
};

/// Works out Silence::selector for the MATCH that an operator typed: the name of a rule selects only that rule, and one
/// of `knownKeys` selects only that key. Anything else is a filter, for which the result is empty. Errors: Usage, if
/// the filter is invalid.
[[nodiscard]] Result<QString> silenceSelector(
    const QString& match, const QList<AlertRule>& rules, const QByteArrayList& knownKeys);

/// The keys that these alerts name.
[[nodiscard]] QByteArrayList alertedKeys(const QList<Notice>& notices);

/// What a silence would cover now, to be shown before the silence is saved.
class SilencePreview {
public:
    explicit SilencePreview(const Silence& silence)
        : m_matcher(silence)
    {
    }

    /// Call once for each live lock.
    void examine(const LockRecord& lock, SteadyTime now);
    /// One translated sentence, which names the first few keys.
    [[nodiscard]] QString text() const;

private:
    SilenceMatcher m_matcher;
    qint64 m_lockCount = 0;
    QByteArrayList m_keys; // sorted
};

} // namespace lockscope
