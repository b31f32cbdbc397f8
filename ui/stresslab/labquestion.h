// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

class QButtonGroup;
class QRadioButton;

namespace lockscope {

enum class LabSubject : quint8 { Program, Adapter, LiveLock, Strategy };

/// "What do you want to test?", with its three choices. GUI thread.
class LabQuestion final : public QWidget {
    Q_OBJECT
public:
    explicit LabQuestion(QWidget* parent = nullptr);

    [[nodiscard]] LabSubject subject() const { return m_subject; }
    void setSubject(LabSubject subject);

Q_SIGNALS:
    void subjectChanged();

private:
    void showSubject();

    LabSubject m_subject = LabSubject::Program;
    QButtonGroup* m_cards; // by LabSubject; the program's card also stands for the adapter
    QWidget* m_kinds;
    QRadioButton* m_program;
    QRadioButton* m_adapter;
};

} // namespace lockscope
