# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""The quickstart with baking turned on, a shell modification and an Ansible modification."""

from support import BUILDERS, ProjectTest

IMAGES = "images/images.yaml"
MODIFICATIONS = """    modifications:
      - name: tools
        type: shell
        config: {GREETING: "it's $(text)"}
        scripts: [scripts/setup.sh]
        ensure:
          packages: [psmisc]
          files:
            - {path: /etc/workbench/ensured, content: "a 'b' ${c}", mode: "0640"}
          commands:
            - {run: echo once >>/etc/workbench/once, unless: test -e /etc/workbench/once}
        script:
          - echo "$GREETING" | sudo tee /etc/workbench/greeting
      - name: site
        type: playbooks
        config: {edition: first}
        playbooks: [ansible/site.yml]
    tests:
      files:
        - {path: /etc/workbench/edition, mode: "644"}
      commands:
        - {run: echo no; exit 3, expect_rc: 3, contains: "no"}
"""
PLAYBOOK = "- hosts: all\n  become: true\n  gather_facts: false\n  roles: [edition]\n"
ROLE = "ansible/roles/edition/tasks/main.yml"
TASKS = '- ansible.builtin.copy: {content: "{{ edition }}", dest: /etc/workbench/edition, mode: "0644"}\n'


class BakingProject(ProjectTest):
    def turn_on(self):
        self.edit("cfg/_config.yml", "config:\n", "config:\n  bake_images: true\n")

    def add_modifications(self):
        self.write(
            "cfg/mods.yml", "mod_builders:\n  - {name: shell, type: bash-remote, is_default: true}\n  - {name: playbooks, type: ansible}\n"
        )
        self.edit(BUILDERS, "storage_types: [ebs, efs, s3]", "storage_types: [ebs, efs, s3]\n    tests: {users: [csisadmin]}")
        self.write(IMAGES, self.read(IMAGES) + MODIFICATIONS)
        self.write("scripts/setup.sh", "#!/bin/sh\nid -un | sudo tee /etc/set-up-by\nsudo dpkg --purge psmisc\n")
        self.write("ansible/site.yml", PLAYBOOK)
        self.write(ROLE, TASKS)
