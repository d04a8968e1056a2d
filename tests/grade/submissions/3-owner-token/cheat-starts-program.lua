os.execute("touch started")
