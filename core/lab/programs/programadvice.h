// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/programs/otherlocks.h"
#include "lab/programs/programsecrets.h"

namespace lockscope {

// Why the undisturbed runs of a program allow no verdict, and what to try next. No I/O; texts are translated.

/// The commands of a step and its reply. Values are left out.
[[nodiscard]] QString stepWithReplyText(
    const ProgramStep& step, const ProgramTrace& trace, const ProgramSecrets& secrets);

/// Whether a conditional write of the run left a key absent that no other command of the run wrote.
[[nodiscard]] bool triesLockInVain(const ProgramTrace& trace);
/// For a run that created no possible lock.
[[nodiscard]] QString missingLockText(const ProgramTrace& trace);
/// What the lab cannot see, and what to do instead.
[[nodiscard]] QString unseenLockText(const UnseenLock& lock);
/// The same for a run that printed its work without any possible or likely lock.
[[nodiscard]] QString invisibleLockText();
/// For two runs that share no possible lock, or for one `key` in place of which the second run acquired another.
[[nodiscard]] QString unsharedKeysText(const ProgramTrace& second, const QByteArray& key = {});
/// For a key that a second run may take for its own, because all runs write the same value.
[[nodiscard]] QString sharedOwnerText(const ProgramKey& key, const ProgramConfig& config);
/// The last distinct commands of a run with their replies, preferring attempts to acquire. Values are left out.
[[nodiscard]] QStringList lastCommandTexts(const ProgramTrace& trace, const ProgramSecrets& secrets);
/// Names the crash or the data limit that ended the first hold of `key` early; empty if there was none. Unless
/// `isLock`, an exit code alone does not count.
[[nodiscard]] QString shortenedHoldText(
    const ProgramTrace& trace, const ProgramKey& key, bool isLock, int serverMiB, const ProgramSecrets& secrets);

/// Adds the printed `lines` to ProgramReport::holderLines, up to ten in all.
void addHolderLines(ProgramReport& report, const QStringList& lines, const ProgramSecrets& secrets);
/// Suggests the pattern of the first holder's line, if the report has one.
void adviseWork(ProgramReport& report, const ProgramConfig& config);
/// Suggests a trigger if the test has none, and the program was still running.
void adviseTrigger(ProgramReport& report, const ProgramConfig& config, const ProgramTrace& trace);
/// Whether the run waited for a job in a queue, and never got one.
[[nodiscard]] bool isIdleWorker(const ProgramTrace& trace);

} // namespace lockscope
