// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

class QLineEdit;
class QListWidget;
class QTextBrowser;

namespace lockscope {

/// Shows the manual that is built into the program. Links to web sites open in the user's browser.
class ManualWindow final : public QWidget {
    Q_OBJECT
public:
    explicit ManualWindow(QWidget* parent = nullptr);

    /// `topic`: a page with an optional anchor, such as `window.md#locks`. False: there is no such page or heading.
    bool showTopic(const QString& topic);
    [[nodiscard]] const QString& topic() const { return m_topic; } ///< the last one that was found

protected:
    void changeEvent(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void listPages();
    void followLink(const QUrl& link);
    void search();
    void findNext();

    QLineEdit* m_search;
    QListWidget* m_pages;
    QTextBrowser* m_text;
    QString m_page;
    QString m_topic;
};

} // namespace lockscope
