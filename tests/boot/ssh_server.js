// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// usage: ssh_server.js HOST_KEY NAME. Serves one SSH connection on standard input and output, and answers each
// command with the user, NAME and the command.
const { readFileSync } = require("node:fs");
const { Duplex } = require("node:stream");
const { Server } = require("ssh2");

const [keyFile, name] = process.argv.slice(2);

const server = new Server({ hostKeys: [readFileSync(keyFile)] }, (client) => {
  let user;
  client.on("error", () => process.exit(1)).on("close", () => process.exit(0));
  client.on("authentication", (attempt) => {
    user = attempt.username;
    attempt.accept();
  });
  client.on("session", (accept) =>
    accept().on("exec", (acceptCommand, _reject, { command }) => {
      const channel = acceptCommand();
      channel.write(`${user}@${name}: ${command}\n`);
      channel.exit(0);
      channel.end();
    }),
  );
});
server.injectSocket(Duplex.from({ readable: process.stdin, writable: process.stdout }));
