// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/model/strategy.h"

#include <array>

namespace lockscope {

/// An answer on its way to a client, which may be paused when it comes.
struct PendingAnswer {
    LockPhase phase = LockPhase::Acquire;
    quint8 step = 0;
    quint8 node = 0;
    quint32 sequence = 0; ///< of the phase that asked
    qint64 at = 0; ///< when it arrived
    LockAnswer answer;
};

/// The acquire, release and renew operations of one virtual client. It numbers them, so that a late reply or timer of
/// an earlier operation is not mistaken for one of the current operation. Times are nanoseconds of the run.
class ClientPhases {
public:
    struct Phase {
        quint32 sequence = 0;
        bool isOpen = false;
        qint64 invoked = 0;
        qint64 lastSent = 0;
        quint32 section = 0; ///< that the operation belongs to
        quint32 key = 0;
        LockSession::Ballot ballot;
    };

    [[nodiscard]] Phase& operator[](LockPhase which) { return m_phases[size_t(which)]; }
    [[nodiscard]] const Phase& operator[](LockPhase which) const { return m_phases[size_t(which)]; }

    void open(LockPhase which, quint32 section, quint32 key, qint64 now)
    {
        Phase& phase = (*this)[which];
        ++phase.sequence;
        phase.isOpen = true;
        phase.invoked = now;
        phase.section = section;
        phase.key = key;
    }
    /// False if the operation was not open.
    bool close(LockPhase which) { return std::exchange((*this)[which].isOpen, false); }
    void closeAll()
    {
        for (Phase& phase : m_phases)
            phase.isOpen = false;
    }
    [[nodiscard]] bool isCurrent(LockPhase which, quint32 sequence) const
    {
        return (*this)[which].isOpen && (*this)[which].sequence == sequence;
    }
    /// Addresses the reply to a command of the current operation.
    [[nodiscard]] PendingAnswer envelope(LockPhase which, int node, int step) const
    {
        return { which, quint8(step), quint8(node), (*this)[which].sequence, 0, {} };
    }

private:
    std::array<Phase, 3> m_phases;
};

} // namespace lockscope
