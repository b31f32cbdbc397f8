// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/widgets/entersafedialog.h"

#include <optional>

class QComboBox;
class QLabel;
class QLineEdit;
class QPushButton;
class QTreeWidget;

namespace lockscope {

class ToneLabel;
class AlertWatch;
class MessageStrip;
struct Notice;

/// Keeps alerts quiet, each with an end and a reason, and shows what is silenced.
class SilencesDialog final : public EnterSafeDialog {
    Q_OBJECT
public:
    /// `about`: the notice that shall be silenced; null: none. `alerts` outlives the dialog.
    SilencesDialog(AlertWatch& alerts, const Notice* about, QWidget* parent = nullptr);

private:
    void build();
    void add();
    void end();
    void fill();
    void updateButtons();
    void checkMatch();

    AlertWatch& m_alerts;
    QComboBox* m_match;
    ToneLabel* m_preview;
    QComboBox* m_time;
    QLineEdit* m_reason;
    MessageStrip* m_message;
    QLabel* m_listTitle;
    QTreeWidget* m_list;
    QPushButton* m_add;
    QPushButton* m_end;
    QPushButton* m_close;
    std::optional<QString> m_selector; // of the typed match; empty optional: the match is invalid
};

} // namespace lockscope
