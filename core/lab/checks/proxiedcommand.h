// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"

#include <QByteArrayList>
#include <QString>

#include <memory>
#include <span>

namespace lockscope {

/// A command that a client sent through its StepProxy.
struct ProxiedCommand {
    QByteArrayList words; ///< never empty; the name is in upper case
    SteadyTime sentAt;
    QByteArray reply; ///< as RESP; empty until the client has received it
};
using ProxiedCommands = std::span<const std::shared_ptr<ProxiedCommand>>;

[[nodiscard]] bool isScriptCall(const QByteArray& name);
/// Whether the command only sets up a connection or loads a script. Such commands are neither counted nor failed.
[[nodiscard]] bool isHousekeeping(const QByteArrayList& words);
/// The index of the password in an AUTH or HELLO command; 0 if there is none.
[[nodiscard]] qsizetype passwordPlace(const QByteArrayList& words);
/// The arguments that may name keys.
[[nodiscard]] QByteArrayList possibleKeys(const QByteArrayList& words);
/// One line such as `SET key <token> NX PX <ttl_ms> → OK`, in which `key` stands for arguments that contain `keyTag`.
/// Tokens, scripts, timestamps and `ttl` become placeholders, so that every run gives the same text.
[[nodiscard]] QString proxiedCommandsText(ProxiedCommands commands, const QByteArray& keyTag, Milliseconds ttl);

} // namespace lockscope
