// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QCoreApplication>

namespace lockscope {

/// The translation context of all cards.
struct CardWords {
    Q_DECLARE_TR_FUNCTIONS(lockscope::CardWords)
};

} // namespace lockscope
