// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/stateserver/loginform.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

using namespace Qt::StringLiterals;

namespace csis::stateserver {
namespace {

QLineEdit *addLoginField(QBoxLayout *row, const char *name, const QString &title, const QString &hint,
                         int stretch = 1)
{
    auto *field = new QLineEdit;
    field->setObjectName(name);
    field->setAccessibleName(title);
    field->setPlaceholderText(hint);
    auto *label = new QLabel(title);
    label->setBuddy(field);
    row->addWidget(label);
    row->addWidget(field, stretch);
    return field;
}

} // namespace

LoginForm::LoginForm(QWidget *parent) : QWidget(parent)
{
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    auto *row = new QHBoxLayout;
    layout->addLayout(row);
    m_address = addLoginField(row, "address", tr("Server"), u"https://state.example.org"_s, 2);
    m_user = addLoginField(row, "user", tr("User"), u"$TF_HTTP_USERNAME"_s);
    m_password = addLoginField(row, "password", tr("Password"), u"$TF_HTTP_PASSWORD"_s);
    m_password->setEchoMode(QLineEdit::Password);
    auto *useCertificates = new QCheckBox(tr("Certificates"));
    row->addWidget(useCertificates);
    auto *connectButton = new QPushButton(tr("Connect"));
    row->addWidget(connectButton);

    auto *certificates = new QWidget;
    layout->addWidget(certificates);
    auto *files = new QHBoxLayout(certificates);
    files->setContentsMargins({});
    const QString hint = tr("Path to a PEM file");
    const QLineEdit *authority = addLoginField(files, "caFile", tr("CA certificate"), hint);
    const QLineEdit *certificate = addLoginField(files, "certificateFile", tr("Client certificate"), hint);
    const QLineEdit *key = addLoginField(files, "keyFile", tr("Client key"), hint);
    certificates->hide();

    connect(useCertificates, &QCheckBox::toggled, certificates, &QWidget::setVisible);
    for (const QLineEdit *field : findChildren<QLineEdit *>())
        connect(field, &QLineEdit::returnPressed, connectButton, &QPushButton::click);
    connect(connectButton, &QPushButton::clicked, this, [=, this] {
        const auto path = [useCertificates](const QLineEdit *field) {
            return useCertificates->isChecked() ? field->text() : QString();
        };
        Q_EMIT submitted({.address = m_address->text(),
                          .user = m_user->text().trimmed(),
                          .password = m_password->text(),
                          .caFile = path(authority),
                          .certificateFile = path(certificate),
                          .keyFile = path(key)});
    });
}

void LoginForm::suggest(const QString &address, const QString &user)
{
    if (m_address->isModified())
        return;
    if (m_address->text() != address) {
        m_address->setText(address);
        m_password->clear(); // it was meant for another server
    }
    if (!m_user->isModified())
        m_user->setText(user);
}

} // namespace csis::stateserver
