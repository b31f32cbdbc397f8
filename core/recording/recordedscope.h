// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QList>
#include <QString>

#include <optional>

namespace lockscope {

/// A selection of locks. Everything that is set must match.
struct LockSelection {
    std::optional<QByteArray> key;
    QList<QByteArray> matches; ///< globs; one of them must match
    QList<QByteArray> families;
    std::optional<qint32> database;

    [[nodiscard]] bool isEverything() const { return !key && matches.isEmpty() && families.isEmpty() && !database; }
    [[nodiscard]] bool accepts(const QByteArray& lockKey, qint32 lockDatabase, const QByteArray& family) const;
    /// True only if every lock of `other` is certain to be selected.
    [[nodiscard]] bool includes(const LockSelection& other) const;
    friend bool operator==(const LockSelection&, const LockSelection&) = default;
};

/// Why a recording has only some locks.
struct RecordedFilter {
    LockSelection selection; ///< everything: the selection itself was left out, to hide its names
    bool isExport = false; ///< false: the recorder watched only these
    bool isOfHolders = false; ///< an export of the holds of some holders; `selection` is everything

    [[nodiscard]] bool mayOmit(const LockSelection& wanted) const
    {
        return selection.isEverything() || !selection.includes(wanted);
    }
    friend bool operator==(const RecordedFilter&, const RecordedFilter&) = default;
};

/// What a segment leaves out.
struct RecordedScope {
    QList<RecordedFilter> filters; ///< a lock was recorded if it passed all of them
    bool sourceContinues = false; ///< an export ends here, but the recording that it was taken from did not
};

/// CBOR, at most 16 KiB: a larger selection is stored as a hidden one.
[[nodiscard]] QByteArray encodeScope(const RecordedScope& scope);
/// Nothing if the bytes are damaged.
[[nodiscard]] std::optional<RecordedScope> decodeScope(const QByteArray& bytes);

} // namespace lockscope
