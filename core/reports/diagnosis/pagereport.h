// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QByteArrayList>
#include <QList>
#include <QStringList>

// What a page of the window says, for other people. Keys are shortened as in every note and HTML report. Texts are
// translated plain text. Values and pure functions, for any thread.

namespace lockscope {

struct LockCard;
struct LockChronicle;

struct PageSection {
    QString heading {}; ///< may be empty
    QStringList lines {};
    QList<QStringList> table {}; ///< follows the lines; its first row is the header
    bool isVerbatim = false; ///< the lines are aligned by spaces
};

struct PageReport {
    QString title {};
    QStringList cause {}; ///< the page's answer and what to do about it, which come first
    QByteArray png {}; ///< the chart; may be empty
    QList<PageSection> sections {};
    QByteArrayList keys {}; ///< that the texts may name
    QStringList clients {}; ///< their names stay whole, even if they look random
};

/// `Holder: worker-7`; only the text if the label is empty.
[[nodiscard]] QString labeledPageLine(const QString& label, const QString& text);
/// The facts and the evidence of a card, which must have been made without tokens.
[[nodiscard]] PageSection cardSection(const LockCard& card);
/// The events of the story; without lines if it has none.
[[nodiscard]] PageSection storySection(const LockChronicle& chronicle);

[[nodiscard]] QString pageReportText(const PageReport& report);
/// An HTML page for a name that ends in `.html` or `.htm`, and otherwise pageReportText(). UTF-8.
[[nodiscard]] QByteArray pageReportFile(const PageReport& report, const QString& fileName);

} // namespace lockscope
