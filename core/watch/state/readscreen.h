// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/structurereader.h"
#include "watch/scanning/keyreading.h"

namespace lockscope {

/// Lets the owner of a VerifyQueue veto reads that would count as an access to the key. Engine thread.
class ReadScreen {
public:
    ReadScreen() = default;
    virtual ~ReadScreen() = default;
    Q_DISABLE_COPY_MOVE(ReadScreen)

    /// Whether type, size and TTL of this key are fetched first, with commands that do not count as an access.
    [[nodiscard]] virtual bool screens(QByteArrayView key, const ChangeHints& hints) = 0;
    /// Whether the screened key is read. Otherwise its outcome is KeyReading::Outcome::OtherType. `ttlMs`: -1 for none.
    [[nodiscard]] virtual bool admits(QByteArrayView key, const KeyKind& kind, qint64 ttlMs, const ChangeHints& hints)
        = 0;
    /// The queue's handler has processed the value of this key. May request further keys.
    virtual void noteRead(QByteArrayView key, const ChangeHints& hints) = 0;
};

} // namespace lockscope
