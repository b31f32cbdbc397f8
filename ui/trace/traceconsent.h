// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QPointer>
#include <QWidget>

class QCheckBox;
class QPushButton;
class QSpinBox;

namespace lockscope {

class MessageStrip;
class TraceFlow;

/// Asks for consent to the trace of a diagnosis, and names its scope. Hidden while there is no question.
class TraceConsent final : public QWidget {
    Q_OBJECT
public:
    /// `flow` outlives it.
    TraceConsent(TraceFlow& flow, QWidget* parent);
    /// Moves the focus to Start as soon as the question is complete, unless the user has moved the focus by then.
    void focusStartWhenReady();
    /// Starts the trace. During the load check it waits for the result, and asks again if that has anything to report.
    void start();
    [[nodiscard]] bool isStartPending() const { return m_isStartPending; }

protected:
    void keyPressEvent(QKeyEvent* event) override; ///< Esc declines the question

private:
    [[nodiscard]] QLayout* buildControls();
    void refresh();
    [[nodiscard]] QString question() const;

    TraceFlow& m_flow;
    MessageStrip* m_load;
    MessageStrip* m_risks;
    QCheckBox* m_force;
    QSpinBox* m_duration;
    QPushButton* m_start;
    QPushButton* m_cancel;
    QPointer<QWidget> m_focusFrom; // null: the focus is not to be moved
    bool m_isStartPending = false;
};

} // namespace lockscope
