// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/keysample.h"

#include <QByteArrayList>

#include <memory>

// The content of a list, set, sorted set or hash. It may be an application's data, so it is only for the operator's
// screen and for an undo. Values and pure functions, for any thread.

namespace lockscope {

inline constexpr qsizetype maximumShownMembers = 32;
/// Of all names and values together. An undo record with this much still fits into the audit log.
inline constexpr qsizetype maximumWholeMemberBytes = 40 * 1024;

struct KeyMembers {
    QByteArray key {};
    KeyType type = KeyType::List;
    quint64 size = 0; ///< of the whole collection
    /// The first ones: in the order of a list or sorted set, otherwise by name. Unless `isWhole`, each name and value
    /// is cut after maximumTokenBytes + 1 bytes.
    std::vector<KeyElement> elements {};
    bool isWhole = false; ///< `elements` is the exact content of the key
    qint64 serverMs = 0; ///< the server's clock at the read, in ms since the epoch
    bool isOfLock = false; ///< the key is recognized or marked as a lock

    [[nodiscard]] QByteArrayList names() const;
    /// Whether both are whole, and have the same members, scores and values.
    [[nodiscard]] bool hasSameContent(const KeyMembers& other) const;
    /// For each element, whether it is selected. A name selects one element, the first that is not yet selected.
    [[nodiscard]] QList<bool> selectedBy(QByteArrayList selectedNames) const;
};
using SharedMembers = std::shared_ptr<const KeyMembers>;

/// The shortest text from which a server reads the same score again.
[[nodiscard]] QByteArray exactScoreText(const KeyElement& member);

/// The members that a release removes, if the key still has the previewed content.
struct MemberRelease {
    SharedMembers previewed {}; ///< whole; null: the release is not one of members
    QByteArrayList selected {}; ///< as for KeyMembers::selectedBy()

    [[nodiscard]] explicit operator bool() const { return previewed != nullptr; }
    /// Whether a later read shows that the selected members have left.
    [[nodiscard]] bool isVisibleIn(const KeyMembers& later) const;

    friend bool operator==(const MemberRelease&, const MemberRelease&) = default; ///< the preview by address
};

} // namespace lockscope
