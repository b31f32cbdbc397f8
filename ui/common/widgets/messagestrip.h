// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/error.h"
#include "common/style/theme.h"

#include <QFrame>

#include <chrono>

class QHBoxLayout;
class QLabel;
class QPushButton;
class QTimer;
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
    void setClosable(bool closable); ///< a closable strip also shows the time of a success
    /// Makes a strip closable whose owner repeats its state. A closed message returns only after another or a clear().
    void setDismissible(bool isDismissible);
    void setTime(qint64 wallMs); ///< of a success that happened before the latest showMessage()
    void showTime(qint64 wallMs); ///< whatever the tone is, until the next message
    void addHeading(QWidget* heading); ///< above the text; takes ownership
    /// For a strip on a card of its own: it has no background, and its text is bold above a detail. No page moves
    /// when it leaves, so a success expires once it has been visible for its lifetime. It stays under the pointer, and
    /// four times as long if it has a button that is not flat.
    void setFloating();
    void setLifetime(std::chrono::milliseconds lifetime);
    void expire(); ///< clears a success, and leaves any other message
    /// A success then does not replace a warning that the user has not closed, but becomes its last line.
    void setKeepsWarnings() { m_keepsWarnings = true; }
    [[nodiscard]] bool isAlarming() const { return !isHidden() && (m_tone == Tone::Warning || m_tone == Tone::Danger); }
    [[nodiscard]] QSize sizeHint() const override;

Q_SIGNALS:
    void messageShown(); ///< after each showMessage()
    void closed(); ///< by the operator
    void expired();

protected:
    void paintEvent(QPaintEvent* event) override;
    void changeEvent(QEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    void expireUnlessNeeded();
    void updateIcon();

    Tone m_tone = Tone::Info;
    bool m_isFloating = false;
    bool m_keepsWarnings = false;
    int m_lifetimesShown = 0;
    bool m_isDismissible = false;
    QString m_dismissed; // the text and the detail
    QString m_ownDetail; // without the line of a later success
    QVBoxLayout* m_texts = nullptr;
    QLabel* m_icon = nullptr;
    QLabel* m_text = nullptr;
    QLabel* m_detail = nullptr;
    QHBoxLayout* m_buttons = nullptr;
    QLabel* m_time = nullptr;
    QToolButton* m_close = nullptr;
    QTimer* m_lifetime = nullptr; // runs while the strip is visible
};

/// Lets the dialog of `widget` grow soon to what it now shows, if it has no pages. Texts that wrap claim no height of
/// their own: where one appears late, a dialog would squeeze its fields instead.
void growWindow(const QWidget& widget);

/// The icon that goes with a tone, so that colour is never alone.
[[nodiscard]] QString toneIcon(Tone tone);

} // namespace lockscope
