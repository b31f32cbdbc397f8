// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/programs/programline.h"
#include "lab/programs/programstep.h"

namespace lockscope {

/// The words that may be the tokens of one run. No I/O. A value.
class ProgramTokens {
public:
    /// Learns from an attempt to acquire, whether it succeeds or not. Other steps are ignored.
    void learn(const ProgramStep& step);

    /// Sets ProgramLine::tokenless. A word that both undisturbed runs used is a constant, and stays.
    void hideIn(ProgramLines& lines, const ProgramTokens& first, const ProgramTokens& second) const;

private:
    void add(const QString& word);

    QStringList m_words; ///< in the order of their first use
};

} // namespace lockscope
