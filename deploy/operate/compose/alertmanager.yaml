# Copy this file, fill it in, and name the copy in NEXUS_ALERTMANAGER. Alertmanager does not start without a recipient.
route:
  receiver: person
  group_by: [alertname]
  group_wait: 10s
  repeat_interval: 12h
receivers:
  - name: person
    email_configs:
      - to: ""
        from: ""
        smarthost: "" # such as mail.example.org:587
        auth_username: ""
        auth_password: ""
        send_resolved: true
