// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/error.h"
#include "common/style/theme.h"

#include <QFrame>

class QHBoxLayout;
class QLabel;
class QPushButton;
class QToolButton;
class QVBoxLayout;

namespace lockscope {

/// A message inside the window, never a modal box: icon, what happened, what can be done, and buttons. Hidden while
/// empty.
class MessageStrip final : public QFrame {
    Q_OBJECT
public:
    explicit MessageStrip(QWidget* parent = nullptr);

    void showMessage(Tone tone, const QString& text, const QString& detail = {});
    /// What happened and its remedy.
    void showError(const Error& error);
    /// What servers that answer say of themselves, the worst first: what it is, what works, what to do.
    void showTroubles(const QList<Error>& troubles);
    void clear();
    [[nodiscard]] QString text() const;
    [[nodiscard]] QString detail() const;
    [[nodiscard]] Tone tone() const { return m_tone; }

    /// A button at the end; owned by the strip.
    QPushButton* addButton(const QString& text);
    void setClosable(bool closable);
    void addHeading(QWidget* heading); ///< above the text; takes ownership
    /// For a strip on a card of its own: it has no background, and its text is bold above a detail.
    void setFloating();
    /// A success then does not replace a warning that the user has not closed, but becomes its last line.
    void setKeepsWarnings() { m_keepsWarnings = true; }
    [[nodiscard]] bool isAlarming() const { return !isHidden() && (m_tone == Tone::Warning || m_tone == Tone::Danger); }
    [[nodiscard]] QSize sizeHint() const override;

Q_SIGNALS:
    void messageShown(); ///< after each showMessage()
    void closed(); ///< by the operator

protected:
    void paintEvent(QPaintEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    void updateIcon();

    Tone m_tone = Tone::Info;
    bool m_isFloating = false;
    bool m_keepsWarnings = false;
    QString m_ownDetail; // without the line of a later success
    QVBoxLayout* m_texts = nullptr;
    QLabel* m_icon = nullptr;
    QLabel* m_text = nullptr;
    QLabel* m_detail = nullptr;
    QHBoxLayout* m_buttons = nullptr;
    QToolButton* m_close = nullptr;
};

/// Lets the dialog of `widget` grow soon to what it now shows, if it has no pages. Texts that wrap claim no height of
/// their own: where one appears late, a dialog would squeeze its fields instead.
void growWindow(const QWidget& widget);

/// The icon that goes with a tone, so that colour is never alone.
[[nodiscard]] QString toneIcon(Tone tone);

} // namespace lockscope
