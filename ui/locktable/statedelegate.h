// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locktable/lockcelldelegate.h"

namespace lockscope {

/// How a lock stands, as a drawn shape, a colour and a word: a disc for a warning, a triangle for a problem that blocks
/// clients, and a dashed ring for what is not known. A healthy lock has only the word.
class StateDelegate final : public LockCellDelegate {
    Q_OBJECT
public:
    using LockCellDelegate::LockCellDelegate;

protected:
    void paintCell(QPainter& painter, const QStyleOptionViewItem& option, const QModelIndex& index,
        const Cell& cell) const override;
};

} // namespace lockscope
