# JupyterLab for several people. Each starts their own, and forwards its port.
defaults: 2
id: jupyter
region: us-east-1

users:
  - name: owner
    admin: true
    public_keys: []

storages:
  - name: notebooks-home
    size: 100GB

instances:
  - name: notebooks
    image: ubuntu-24.04
    machine_type: m7i.xlarge
    packages: [python3-venv]
    updates: security
    idle_stop: 2h
    userdata: |
      umask 022
      python3 -m venv /opt/jupyter
      /opt/jupyter/bin/pip install --quiet jupyterlab
      ln -sf /opt/jupyter/bin/jupyter-lab /usr/local/bin/
