// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/style/theme.h"

#include <QLabel>

namespace lockscope {

class Badge;
class ToneLabel;
enum class TestResult : quint8;

/// The verdict of a test as the title of its page, followed by what was tested and the details. GUI thread.
class ResultHeading final : public QWidget {
    Q_OBJECT
public:
    explicit ResultHeading(QWidget* parent = nullptr);

    /// For a test that is running. The first sentence of `text` becomes the title.
    void showMessage(Tone tone, const QString& text, const QString& detail = {});
    /// The same for a test that has ended, with the word for `result` before the title.
    void showResult(TestResult result, Tone tone, const QString& text, const QString& detail = {});
    /// A command or a strategy; may be empty. Presentation mode hides it.
    void setSubject(const QString& subject);

    [[nodiscard]] QString text() const { return m_text; }
    [[nodiscard]] QString detail() const { return m_detail->text(); }
    [[nodiscard]] Tone tone() const { return m_tone; }

private:
    QString m_text;
    Tone m_tone = Tone::Neutral;
    Badge* m_result;
    ToneLabel* m_title;
    QLabel* m_subject;
    QLabel* m_rest; // of m_text
    QLabel* m_detail;
};

} // namespace lockscope
