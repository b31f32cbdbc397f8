// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/style/theme.h"

#include <QToolButton>

class QTimer;

namespace lockscope {

class RecordingKeeper;

/// Says in the status line whether what happens is recorded, and how much there is; a click opens what can be chosen of
/// it. Loud only where the file can't be written.
class RecordingSign final : public QToolButton {
    Q_OBJECT
public:
    /// The keeper outlives it.
    explicit RecordingSign(RecordingKeeper& keeper, QWidget* parent = nullptr);

    [[nodiscard]] Tone tone() const { return m_tone; }

Q_SIGNALS:
    void preferencesWanted();

protected:
    void changeEvent(QEvent* event) override;
    void showEvent(QShowEvent* event) override;

private:
    void refresh();
    void say(Tone tone, const QString& icon, const QString& text, const QString& tip);
    void paintTone();
    void fillMenu();

    RecordingKeeper& m_keeper;
    QTimer* m_growth; // until the size is looked at again
    QString m_icon;
    Tone m_tone = Tone::Neutral;
};

} // namespace lockscope
