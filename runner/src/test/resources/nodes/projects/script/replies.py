def reply_to(message):
    asked = message["body"]
    body = {"type": asked["type"] + "_ok", "in_reply_to": asked["msg_id"]}
    if "echo" in asked:
        body["echo"] = asked["echo"]
    return {"src": message["dest"], "dest": message["src"], "body": body}
