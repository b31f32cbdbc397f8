// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QLayout>

namespace lockscope {

/// Text with buttons: beside it where they leave it room to be read, else below it. Only the width decides, not what
/// the text says: the buttons stay where they are when the next message comes.
class AsideLayout final : public QLayout {
    Q_OBJECT
public:
    /// Owns both.
    AsideLayout(QLayout* text, QLayout* buttons);

    void addItem(QLayoutItem* item) override;
    [[nodiscard]] int count() const override;
    [[nodiscard]] QLayoutItem* itemAt(int index) const override;
    QLayoutItem* takeAt(int index) override;

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSize() const override;
    [[nodiscard]] Qt::Orientations expandingDirections() const override;
    [[nodiscard]] bool hasHeightForWidth() const override;
    [[nodiscard]] int heightForWidth(int width) const override;
    void setGeometry(const QRect& rect) override;

private:
    /// What is readable without effort.
    [[nodiscard]] int textRoom() const;
    [[nodiscard]] int buttonsWidth() const;
    [[nodiscard]] bool isBeside(int width) const;

    QLayout* m_text;
    QLayout* m_buttons;
};

} // namespace lockscope
