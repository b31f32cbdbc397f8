// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "memory/agefile.h"

#include <memory>

namespace lockscope {

/// Saves ages in the background, so that a slow disk does not stall the watch. It logs the first failure as a warning.
/// One thread.
class AgeWriter {
public:
    /// `clock` outlives this object.
    explicit AgeWriter(const QString& file, const Clock& clock = SystemClock::instance());
    ~AgeWriter(); ///< blocks until the latest update is saved
    Q_DISABLE_COPY_MOVE(AgeWriter)

    /// Replaces an update that is still waiting, so each one must be complete.
    void save(AgeUpdate update);
    /// A translated sentence that says why the latest save failed; empty if it did not.
    [[nodiscard]] QString failure() const;

private:
    struct Shared;
    const std::shared_ptr<Shared> m_shared; // with the running save
};

} // namespace lockscope
