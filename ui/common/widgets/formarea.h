// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QScrollArea>

namespace lockscope {

/// The part of a dialog that scrolls where the screen is too low for all of it. The wheel scrolls it, and changes no
/// value that happens to lie under the pointer; what gets the focus comes into sight.
class FormArea final : public QScrollArea {
    Q_OBJECT
public:
    /// Its widget() is there, without a layout.
    explicit FormArea(QWidget* parent);

    /// Lets the window grow soon to what has come into the area, as far as the screen has room. It never gets smaller
    /// than the operator has made it.
    void makeRoom();

protected:
    void showEvent(QShowEvent* event) override;
};

} // namespace lockscope
